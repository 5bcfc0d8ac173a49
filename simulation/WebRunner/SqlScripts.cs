using System.Data.Common;
using System.Text.RegularExpressions;
using Microsoft.Extensions.Configuration;

namespace SimGraph.WebRunner;

/// <summary>Runs the SQL files of a repository on the application's database, as its README would ask a developer to.</summary>
internal static partial class SqlScripts
{
    // These lines are for psql and for administrators. The simulated server has the database and the user already.
    [GeneratedRegex(
        @"^\s*(\\.*|((CREATE|DROP|ALTER) (DATABASE|USER|ROLE)|GRANT)\b[^;]*;|ALTER .* OWNER TO .*;)",
        RegexOptions.Multiline | RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Administration { get; }

    [GeneratedRegex(@"(^|;)\s*((?<server>Host|Server)|Data ?Source|Filename)\s*=", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex ConnectionString { get; }

    /// <param name="setup">Has the files.</param>
    /// <param name="settings">Has the connection string.</param>
    /// <param name="hasTables">Whether migrations have run, so that only the files with rows and functions are needed.</param>
    public static void Run(ApplicationSetup setup, IConfiguration settings, bool hasTables)
    {
        foreach (string file in setup.SqlScripts)
        {
            string sql = Administration.Replace(File.ReadAllText(file), string.Empty);
            using DbConnection? connection = Connect(settings);
            if (connection is null || (hasTables && sql.Contains("CREATE TABLE", StringComparison.OrdinalIgnoreCase)))
            {
                continue;
            }

            connection.Open();
            using DbCommand command = connection.CreateCommand();
            command.CommandText = sql;
            try
            {
                command.ExecuteNonQuery();
                setup.Replaced($"the set-up of the database, by {Path.GetFileName(file)}");
            }
            catch (DbException failure)
            {
                // The file may be outdated, or be meant for another kind of server.
                setup.Replaced($"{Path.GetFileName(file)} is left out ({failure.Message.Split('\n')[0]})");
            }
        }
    }

    private static DbConnection? Connect(IConfiguration settings)
    {
        string text = settings.GetSection("ConnectionStrings").GetChildren().Select(static one => one.Value)
            .Concat(settings.AsEnumerable().Select(static one => one.Value))
                .FirstOrDefault(static value => ConnectionString.IsMatch($"{value}"))
            ?? $"{settings.GetConnectionString("Default")}";
        Type? type = ConnectionString.Match(text).Groups["server"].Success
            ? Type.GetType("Npgsql.NpgsqlConnection, Npgsql")
            : Type.GetType("Microsoft.Data.Sqlite.SqliteConnection, Microsoft.Data.Sqlite");
        return type is null ? null : (DbConnection?)Activator.CreateInstance(type, text);
    }
}
