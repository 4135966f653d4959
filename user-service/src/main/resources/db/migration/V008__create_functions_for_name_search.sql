-- Letters are written as escapes, so that this script also runs in a database whose encoding lacks them.

-- A name in lower case and without accents. Apostrophes and full stops become ".", other punctuation becomes "-".
-- The upper-case letters A and E are optional: u with a diaeresis becomes "uE", because people type both u and ue.
create function plain_name(name text) returns text language plpgsql immutable strict as $$
declare
    plain text := name;
    rule text[];
begin
    if octet_length(name) = length(name) or getdatabaseencoding() <> 'UTF8' then
        plain := lower(plain collate "C");
    else
        -- An acute accent that is typed as an apostrophe would be normalized to a space.
        plain := lower(normalize(regexp_replace(plain, '\u00b4', '.', 'g'), NFKD));
        foreach rule slice 1 in array array[
            ['([aou])\u0308', '\1E'],
            ['a\u030a', 'aA'],
            ['[\u0300-\u036f\u00ad\u200b-\u200f\u202a-\u202e\u2060-\u206f\ufe00-\ufe0f\ufeff]', ''], -- accents, invisible characters
            ['[\u00d8\u00f8]', 'oE'],            -- o with stroke
            ['[\u0141\u0142]', 'l'],             -- l with stroke
            ['[\u0110\u0111\u00d0\u00f0]', 'd'], -- d with stroke, eth
            ['[\u0126\u0127]', 'h'],             -- h with stroke
            ['[\u0166\u0167]', 't'],             -- t with stroke
            ['[\u014a\u014b]', 'n'],             -- eng
            ['[\u018f\u0259]', 'e'],             -- schwa
            ['\u0131', 'i'],                     -- dotless i
            ['[\u1e9e\u00df]', 'ss'],            -- sharp s
            ['[\u00c6\u00e6]', 'aE'],
            ['[\u0152\u0153]', 'oe'],
            ['[\u00de\u00fe]', 'th'],            -- thorn
            ['[\u02b9-\u02bf\u2018\u2019\u2032\u00b7]', '.'],
            ['[\u00a1-\u00bf\u00d7\u05be\u060c\u2010-\u205e\u2212\u3001-\u3003\u3008-\u3011\u30fb]', '-']
        ] loop
            plain := regexp_replace(plain, rule[1], rule[2], 'g');
        end loop;
    end if;
    return regexp_replace(translate(plain, '''`', '..'), '[\x21-\x2d\x2f\x3a-\x40\x5b-\x60\x7b-\x7e]', '-', 'g');
end $$;

-- The words by which a plain name is found. Those of "smith-o.brien" are smith, o, brien, obrien and smithobrien.
create function name_words(plain text) returns tsvector language plpgsql immutable strict as $$
declare
    -- Initials count as one word, also with spaces between them.
    joined constant text := regexp_replace(plain, '(?<=^[^ .-]|[ .][^ .-])\. (?=[^ .-]\.)', '.', 'g');
    words constant text := translate(plain, '.-', '  ') || ' ' || translate(joined, '-.', ' ') || ' ' || translate(plain, '.-', '');
begin
    -- The cast cuts a word that would be too long for the index.
    return array_to_tsvector(array_remove(
        string_to_array(translate(words, 'AE', '') || ' ' || translate(words, 'AE', 'ae'), ' '), '')::varchar(100)[]::text[]);
end $$;
