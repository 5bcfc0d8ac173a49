using System.Text;

namespace SimGraph.Hosting.Suites.Driver.Builds;

// An assembly has the names of the methods that it calls in UTF-8, and its strings in UTF-16, each followed by the byte 0 or 1.
// SimGraph.Regression compiles this file too, so that a test creates the schema as the simulator does.
/// <summary>Tells from the assemblies of an application whether it sets up its database itself.</summary>
/// <param name="assembly">The path of its entry assembly.</param>
/// <param name="own">The names of its own assemblies in that folder.</param>
internal sealed class SchemaCode(string assembly, IEnumerable<string> own)
{
    private static readonly string[] MigrationLibraries = ["dbup-core", "FluentMigrator", "Evolve", "grate.core"];

    public bool HasModel => File.Exists(PathOf("Microsoft.EntityFrameworkCore"));

    public bool RunsScripts => Mentions([.. ScriptExtension, 0]) || Mentions([.. ScriptExtension, 1]);

    public bool Migrates => Mentions([.. "\0Migrate\0"u8]) || Mentions([.. "\0MigrateAsync\0"u8]);

    /// <summary>Whether its code may create its tables, and must do that before SimGraph does.</summary>
    public bool CreatesOwnSchema =>
        MigratesIfPending || MigrationLibraries.Select(PathOf).Any(File.Exists) || Mentions([.. "EnsureCreated"u8]);

    private static byte[] ScriptExtension => Encoding.Unicode.GetBytes(".sql");

    // Such code often inserts its initial rows only if it has applied a migration itself.
    private bool MigratesIfPending => Migrates && Mentions([.. "GetPendingMigrations"u8]);

    private bool Mentions(byte[] text) =>
        own.Select(PathOf).Where(File.Exists).Any(path => File.ReadAllBytes(path).AsSpan().IndexOf(text) >= 0);

    private string PathOf(string name) => Path.Join(Path.GetDirectoryName(assembly), $"{name}.dll");
}
