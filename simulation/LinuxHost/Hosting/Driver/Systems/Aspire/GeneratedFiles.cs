using System.Security.Cryptography;
using System.Text;
using SimGraph.Hosting.Model.Syntax;
using SimGraph.Simulation.Exploration;

namespace SimGraph.Hosting.Driver.Systems.Aspire;

/// <summary>The files of containers whose text is part of an application model.</summary>
internal static class GeneratedFiles
{
    // Aspire creates databases after the init scripts, which the images run in the order of their names.
    private const string DatabaseScript = "/docker-entrypoint-initdb.d/zzz-aspire-databases.sql";
    private const UnixFileMode Readable = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.GroupRead | UnixFileMode.OtherRead;
    private const int NameBytes = 12;

    /// <summary>Returns the init script that creates the databases among the children of a server, if it needs one.</summary>
    public static AppResource.Mount[] ForDatabases(IEnumerable<AppResource> children) =>
        string.Concat(children.Select(CreationOf)) is [_, ..] script ? [new(DatabaseScript, Text: script)] : [];

    /// <summary>Returns a real file with the text. Its path below the AppHost is the same in each clone, as recordings need.</summary>
    public static string Write(AppResource.Mount file, SourceLine appHost)
    {
        string name = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes($"{file.Mode}\n{file.Text}")), 0, NameBytes);
        string path = Path.Join(Path.GetDirectoryName(appHost.File), "obj", "simgraph", name);
        try
        {
            WholeFile.Write(path, $"{file.Text}", file.Mode == UnixFileMode.None ? Readable : file.Mode | UnixFileMode.UserRead);
            return path;
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            throw appHost.Error($"the content of {file.Target} cannot be saved: {failure.Message}");
        }
    }

    // MongoDB creates a database at its first use.
    private static string? CreationOf(AppResource resource) => resource switch
    {
        { Database: { } name } when resource.Types.Contains("PostgresDatabaseResource") =>
            $"select {Quote(resource.CreationScript ?? $"create database {Quote(name, "\"")}", "'")} "
            + $"where not exists (select from pg_database where datname = {Quote(name, "'")}) \\gexec\n",
        { Database: { } name } when resource.Types.Contains("MySqlDatabaseResource") =>
            $"{resource.CreationScript?.TrimEnd().TrimEnd(';') ?? $"create database if not exists {Quote(name, "`")}"};\n",
        _ => null,
    };

    private static string Quote(string text, string mark) => mark + text.Replace(mark, mark + mark, StringComparison.Ordinal) + mark;
}
