using System.Collections.Immutable;
using SimGraph.Hosting.Model.Description;

namespace SimGraph.Hosting.Model.Servers.PostgreSql;

/// <summary>The variables of the image <c>postgres</c>, with their defaults.</summary>
internal static class PostgreSqlSettings
{
    public const string Data = "PGDATA";
    public const string User = "POSTGRES_USER";
    public const string Password = "POSTGRES_PASSWORD";
    public const string Database = "POSTGRES_DB";
    public const string InitdbArguments = "POSTGRES_INITDB_ARGS";
    public const string Authentication = "POSTGRES_HOST_AUTH_METHOD";

    private const int FirstVersionWithOwnFolder = 18;

    /// <summary>Returns the variables of a container, with those of the image and the content of the <c>_FILE</c> forms.</summary>
    /// <exception cref="InvalidSystemException">The image would refuse to start.</exception>
    public static ImmutableSortedDictionary<string, string> Of(HostedSystem system, HostedService service, int installedMajor)
    {
        ImmutableSortedDictionary<string, string> variables =
            system.Environment.ToImmutableSortedDictionary(StringComparer.Ordinal).SetItems(service.Program.Environment);
        foreach (string name in (string[])[User, Password, Database, InitdbArguments])
        {
            if (variables.GetValueOrDefault($"{name}_FILE") is { Length: > 0 } path)
            {
                string text = IsSet(name) ? throw Error(service, $"sets both {name} and {name}_FILE")
                    : ServiceFiles.ReadText(service, path) ?? throw Error(service, $"has no file {path}, which {name}_FILE names");
                variables = variables.Remove($"{name}_FILE").SetItem(name, text.TrimEnd('\n'));
            }
        }

        int major = Preset.MajorOf(service.Image!) ?? installedMajor;
        SetDefault(Data, major >= FirstVersionWithOwnFolder ? $"/var/lib/postgresql/{major}/docker" : "/var/lib/postgresql/data");
        SetDefault(User, "postgres");
        SetDefault(Database, variables[User]);
        SetDefault("LANG", ImageLocale.Name);
        SetDefault("PG_MAJOR", $"{installedMajor}");
        string folder = ServiceFiles.Normalize(variables[Data], service.WorkingFolder);
        return folder == "/" ? throw Error(service, $"sets {Data} to /") : variables.SetItem(Data, folder);

        bool IsSet(string name) => variables.GetValueOrDefault(name) is { Length: > 0 };

        void SetDefault(string name, string value) => variables = IsSet(name) ? variables : variables.SetItem(name, value);
    }

    public static InvalidSystemException Error(HostedService service, string problem) =>
        new($"the service '{service.Name}' {problem}", service.Name, nameof(HostedProgram.Environment));
}
