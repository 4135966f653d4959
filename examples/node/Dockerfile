# "deploy/production/shop up" in Warren's folder builds this image.
FROM node:26-slim
WORKDIR /app
COPY package*.json ./
RUN npm install --omit=dev
COPY --chown=node . .
USER node
HEALTHCHECK --interval=5s --retries=36 CMD bash -c 'exec 3<>/dev/tcp/$MICRONAUT_SERVER_HOST/$MICRONAUT_SERVER_PORT && \
  printf "GET /health/readiness HTTP/1.0\r\n\r\n" >&3 && head -n 1 <&3 | grep -q " 200 "'
CMD ["node", "stock.js"]
