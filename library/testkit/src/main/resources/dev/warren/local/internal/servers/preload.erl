%% Loads the modules of RabbitMQ and of the applications that it needs, for file:eval/1 before the broker boots.
%% The boot loads them one at a time, with a search of the code path and a copy of the export table for each.
%% One batch takes less CPU time and uses all processors. A module that is missed here is loaded on demand.
Collect = fun
    Next([], Found) ->
        Found;
    Next([App | Rest], Found) when is_map_key(App, Found) ->
        Next(Rest, Found);
    Next([App | Rest], Found) ->
        case file:consult(code:where_is_file(atom_to_list(App) ++ ".app")) of
            {ok, [{application, App, Keys}]} ->
                Get = fun(Key) -> proplists:get_value(Key, Keys, []) end,
                Next(Get(applications) ++ Get(included_applications) ++ Rest, Found#{App => Get(modules)});
            _ ->
                Next(Rest, Found)
        end
end.

%% The broker starts helper VMs with the same environment, but without this argument.
case init:get_argument(warren_preload) of
    {ok, _} -> code:ensure_modules_loaded(lists:append(maps:values(Collect([rabbit, rabbitmq_management], #{}))));
    error -> ok
end.
