using System.Collections.Immutable;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Model.Syntax;

// The data folder is created in two steps, each cached by itself: initdb, which is slow and has few inputs, and then the init scripts.

using static SimGraph.Hosting.Model.Servers.PostgreSql.PostgreSqlSettings;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>Gives the PostgreSQL services of a system their data folders, and connects standbys to their primaries.</summary>
/// <param name="system">A valid system.</param>
/// <param name="servers">Finds the server of a service.</param>
/// <param name="folders">Creates and keeps the folders.</param>
internal sealed partial class PostgreSqlData(HostedSystem system, Func<HostedService, InstalledServer> servers, IDataFolders folders)
{
    private const string Shell = "/bin/bash";
    private const string SocketFolder = "/run/postgresql";

    // The settings change the cost of a run, but not the answers to clients. At each start, the server opens as many files as it may use.
    // With fewer files than tables, each comparison of rows opens them all again.
    private static readonly (int Since, string Line)[] Defaults =
    [
        (0, "listen_addresses = '*'"), (0, "max_files_per_process = 500"), (0, "huge_pages = off"), (11, "jit = off"),
        (12, "wal_init_zero = off"), (14, "recovery_init_sync_method = syncfs"), (18, "io_method = sync"),
    ];

    // The arguments are those of the server. The temporary server must neither accept clients nor wait for a standby. A script
    // that is not executable runs in this shell, and may use the functions and the array that the entry point of the image defines.
    // As in the image, the default login method is how the server, with its arguments, would store a password. The first password is
    // stored without those arguments, because the image lets initdb store it.
    private const string ScriptsProgram = $$"""
        set -eo pipefail
        printf '%s\n' "$SETTINGS" >> "$PGDATA/postgresql.conf"
        POSTGRES_HOST_AUTH_METHOD=${POSTGRES_HOST_AUTH_METHOD:-$(postgres -C password_encryption "$@")}
        for databases in $HBA_DATABASES; do echo "host $databases all all $POSTGRES_HOST_AUTH_METHOD"; done >> "$PGDATA/pg_hba.conf"
        initial_encryption=$(postgres -C password_encryption)
        export PGHOST={{SocketFolder}} PGPASSWORD="${PGPASSWORD:-$POSTGRES_PASSWORD}" PGPORT="${PGPORT:-5432}"
        docker_temp_server_start() {
            [ "${1-}" != postgres ] || shift
            set -- "$@" -c listen_addresses= -c synchronous_standby_names= -c log_min_error_statement=panic -k {{SocketFolder}} -p $PGPORT
            pg_ctl --silent --wait --options "$(printf '%q ' "$@")" start
        }
        docker_temp_server_stop() { pg_ctl --silent --wait --mode fast stop; }
        docker_process_sql() { psql --no-psqlrc --no-password --quiet -v ON_ERROR_STOP=1 -U "$POSTGRES_USER" -d "$POSTGRES_DB" "$@"; }
        docker_process_init_files() {
            local script
            for script; do
                case "$script" in
                    *.sh | *.sql | *.sql.gz | *.sql.xz | *.sql.zst) echo "running $script" ;;&
                    *.sh) if [ -x "$script" ]; then "$script"; else . "$script"; fi ;;
                    *.sql) docker_process_sql -f "$script" ;;
                    *.sql.gz) gzip -dc "$script" | docker_process_sql -f - ;;
                    *.sql.xz) xz -dc "$script" | docker_process_sql -f - ;;
                    *.sql.zst) zstd -dc "$script" | docker_process_sql -f - ;;
                esac
            done
        }
        psql=(docker_process_sql)
        docker_temp_server_start "$@"
        docker_process_sql -d postgres -v name="$POSTGRES_DB" -v password="$POSTGRES_PASSWORD" -v encryption="$initial_encryption" <<'SQL'
        set password_encryption = :'encryption';
        select format('alter role current_user password %L', :'password') where :'password' <> '' \gexec
        select format('create database %I', :'name') where not exists (select from pg_database where datname = :'name') \gexec
        SQL
        docker_process_init_files {{PostgreSqlPreset.ScriptFolder}}/*
        docker_temp_server_stop
        """;

    // The arguments are those of initdb. Some of them need the password, which the scripts otherwise set.
    private const string InitdbProgram = """
        if [ -n "$POSTGRES_PASSWORD" ]; then printf '%s\n' "$POSTGRES_PASSWORD" > /tmp/password; set -- --pwfile=/tmp/password "$@"; fi
        exec initdb --no-sync "$@"
        """;

    /// <exception cref="Description.InvalidSystemException">The image would refuse to start.</exception>
    public static void Check(HostedSystem system, HostedService service)
    {
        CheckWrapper(service);
        ImmutableSortedDictionary<string, string> variables = Of(system, service, installedMajor: 0);
        if (service.StandbyOf is null && FindOwnData(service, variables) is null
            && string.IsNullOrEmpty(variables.GetValueOrDefault(Password)) && variables.GetValueOrDefault(Authentication) != "trust")
        {
            throw Error(service, $"has no password, so its image refuses to start: set {Password}, or {Authentication} to trust");
        }
    }

    /// <exception cref="UsageException">initdb or an init script has failed.</exception>
    public HostedService Prepare(HostedService service, CancellationToken cancellation)
    {
        HostedService primary = system.Services.FirstOrDefault(other => other.Name == service.StandbyOf) ?? service;
        primary = primary with { LocaleFolder = ImageLocale.Compile(primary, folders, cancellation) };
        service = service with { LocaleFolder = primary.LocaleFolder };
        ImmutableSortedDictionary<string, string> variables = VariablesOf(primary);
        string target = VariablesOf(service)[Data];
        string source = FindOwnData(primary, variables) ?? RunScripts(primary, variables, cancellation);
        service = service with { Volumes = ServiceFiles.Mount(service.Volumes, new ServiceVolume(target, source)) };
        return service.StandbyOf is null ? service : service with
        {
            Volumes = [.. service.Volumes, new ServiceVolume($"{target}/{PostgreSqlPreset.StandbyFile}", "/dev/null")],
            DependsOn = [.. service.DependsOn, new ServiceDependency(primary.Name, ServiceCondition.Healthy)],
        };
    }

    /// <summary>Adds the image's variables, and the address of the primary if the service is a standby.</summary>
    public HostedProgram Configure(HostedService service, HostedProgram program)
    {
        program = program with { Environment = VariablesOf(service with { Program = program }, servers(service)) };
        if (system.Services.FirstOrDefault(other => other.Name == service.StandbyOf) is not { } primary)
        {
            return program;
        }

        ImmutableSortedDictionary<string, string> variables = VariablesOf(primary);
        string[] words = ServerCommand.WordsOf(primary.Program);
        string? port = words.Skip(1).Where((_, index) => words[index] is "-p" or "port" or "--port").LastOrDefault();
        (string Key, string? Value)[] address =
        [
            ("host", primary.Name), ("port", port ?? variables.GetValueOrDefault("PGPORT") ?? "5432"), ("user", variables[User]),
            ("password", variables.GetValueOrDefault(Password)), ("application_name", service.Name),
        ];
        string text = string.Join(' ', address.Select(static part => $"{part.Key}='{Escape(part.Value)}'"));
        return ServerCommand.Append(servers(service).Preset, program, "-c", $"primary_conninfo={text}");

        static string? Escape(string? value) =>
            value?.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("'", @"\'", StringComparison.Ordinal);
    }

    // The data folder is created before a wrapper runs.
    private static void CheckWrapper(HostedService service)
    {
        if (service.Program.WrappedServer is not null || ServerCommand.NamesServer(Preset.Of(service.Image)!, service.Program))
        {
            return;
        }

        string script = EntryScript.TextOf(service, service.Program);
        if (EntryScript.IsSourced(script) || InitializationInput.IsMatch(script))
        {
            throw Error(
                service,
                $"has a script that changes how {EntryScript.Name} creates the database, which only the image itself can do: "
                + ServerDifference.UseImage);
        }
    }

    [GeneratedRegex($@"\b(?:POSTGRES_\w+|{Data})=|{PostgreSqlPreset.ScriptFolder}")]
    private static partial Regex InitializationInput { get; }

    private static string ExtensionProgram(HostedService service, InstalledServer server)
    {
        if (ImageExtension.Of(service.Image) is not { } extension)
        {
            return string.Empty;
        }

        // The program is part of the cache key, so another version gets another data folder.
        string program = $": {ServerCommand.Quote($"{extension.Name} {extension.VersionIn(server)}")}\n";

        // A mounted folder or file hides the script of the image.
        const string Folder = PostgreSqlPreset.ScriptFolder;
        if (extension.InitScript is var (file, text) && ServiceFiles.Find(service, Folder) is null)
        {
            program += $"mkdir -p {Folder}\n[ -e {Folder}/{file} ] || echo {ServerCommand.Quote(text)} > {Folder}/{file}\n";
        }

        return program;
    }

    private static HostedService JobOf(HostedService service, HostedProgram job) =>
        new(service.Name, job) { LocaleFolder = service.LocaleFolder };

    // The image leaves a folder alone that has been initialised.
    private static string? FindOwnData(HostedService service, ImmutableSortedDictionary<string, string> variables) =>
        ServiceFiles.Find(service, $"{variables[Data]}/PG_VERSION") is { } file ? Path.GetDirectoryName(file) : null;

    private ImmutableSortedDictionary<string, string> VariablesOf(HostedService service, InstalledServer? server = null) =>
        Of(system, service, (server ?? servers(service)).Version.Major);

    private string RunInitdb(HostedService service, ImmutableSortedDictionary<string, string> variables, CancellationToken cancellation)
    {
        List<string> arguments =
            ShellWords.Split(variables.GetValueOrDefault(InitdbArguments, string.Empty), new SourceLine(InitdbArguments, "/"));
        if (ImageLocale.SortsByCodePoint(service) && ImageLocale.IsInstalled)
        {
            variables = variables.SetItem("LC_COLLATE", "C");
        }

        // The server knows GMT without a file.
        string zone = RegionalData.HasTimeZones ? "Etc/UTC" : "GMT";
        var job = new HostedProgram(Shell, ["-c", InitdbProgram, "initdb", $"--username={variables[User]}", .. arguments])
        {
            Environment = variables.Clear().Add("TZ", zone).Add(Data, "/var/lib/postgresql/data").SetItems(variables.Where(one =>
                one.Key is "LANG" or "TZ" or ['L', 'C', '_', ..] || (one.Key == Password && arguments.Count > 0))),
        };
        return folders.Create(servers(service), "initdb", JobOf(service, job), new ServiceVolume(job.Environment[Data]), cancellation);
    }

    private string RunScripts(HostedService service, ImmutableSortedDictionary<string, string> variables, CancellationToken cancellation)
    {
        InstalledServer server = servers(service);
        List<string> settings = [.. Defaults.Where(one => server.Version.Major >= one.Since).Select(static one => one.Line)];
        List<string> databases = ["all"];
        if (system.Services.Any(other => other.StandbyOf == service.Name))
        {
            // A standby starts from the initial data, also after a wipe, and needs all changes since then.
            settings.Add("wal_keep_size = 10GB");
            databases.Add("replication");
        }

        IReadOnlyList<string> arguments = Path.GetFileName(service.Program.Path) == server.Preset.Program ? service.Program.Arguments : [];
        var job = new HostedProgram(Shell, ["-c", ExtensionProgram(service, server) + ScriptsProgram, "init", .. arguments])
        {
            Environment = variables.SetItem("SETTINGS", string.Join('\n', settings)).SetItem("HBA_DATABASES", string.Join(' ', databases)),
        };
        ServiceVolume[] volumes = ServiceFiles.Mount(service.Volumes, new ServiceVolume(SocketFolder));
        return folders.Create(
            server, "the init scripts", JobOf(service, job) with { Volumes = volumes, WorkingFolder = service.WorkingFolder },
            new ServiceVolume(variables[Data], RunInitdb(service, variables, cancellation)), cancellation);
    }
}
