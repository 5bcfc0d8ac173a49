using System.Text.RegularExpressions;
using SimGraph.Hosting.Driver.Builds;

namespace SimGraph.Hosting.Suites.Driver.Builds;

/// <summary>Divides the SQL files of a repository into those that set up a new database, and those that are left out.</summary>
internal sealed partial class ScriptSelection
{
    private const int MebibytesMax = 4;

    private readonly string? _schemaFolder;

    /// <param name="files">All files of the repository, in ordinal order.</param>
    /// <param name="project">The folder of the web project, from which all returned paths begin.</param>
    /// <param name="otherSetUp">Why no script is needed, if so.</param>
    /// <param name="hasModel">Whether EF Core can create the tables, so that the project needs no script of another service.</param>
    public ScriptSelection(string[] files, string project, string? otherSetUp, bool hasModel)
    {
        // In a repository of several services, a script belongs to the nearest one.
        string[] scripts = [.. files.Where(IsScript).OrderByDescending(script => SharedFolders(script, project))];
        string[] services = hasModel && scripts is not [] ? Array.FindAll(files, IsWebProject) : [];
        HashSet<string> ofOthers =
            [.. scripts.Where(script => services.Any(service => SharedFolders(script, service) > SharedFolders(script, project)))];
        _schemaFolder = Path.GetDirectoryName(scripts.Except(ofOthers).FirstOrDefault(CreatesTables));
        ILookup<string?, string> byReason = scripts.ToLookup(script =>
            otherSetUp ?? (ofOthers.Contains(script) ? "another web project is nearer to that folder" : ReasonToOmit(script, scripts)));

        // Numbered files run in their order, V2 before V10. Of the others, those with tables come first.
        Selected =
        [
            .. byReason[null].OrderByDescending(static file => IsNumbered(file) || CreatesTables(file))
                .ThenBy(static file => Number.Replace(file, static number => number.Value.PadLeft(20, '0')), StringComparer.Ordinal)
                .Select(InProject),
        ];
        Omissions =
        [
            .. from omitted in byReason
               where omitted.Key is not null
               let names = omitted.GroupBy(Path.GetDirectoryName).SelectMany(inFolder => NamesOf([.. inFolder], scripts))
               select $"SimGraph does not run {string.Join(", ", names.Select(InProject))}: {omitted.Key}.",
        ];

        string InProject(string file) => Path.GetRelativePath(project, file);
    }

    /// <summary>The scripts to run, in their order.</summary>
    public string[] Selected { get; }

    /// <summary>Sentences that name all other scripts, with their reasons.</summary>
    public string[] Omissions { get; }

    [GeneratedRegex(@"\d+")]
    private static partial Regex Number { get; }

    [GeneratedRegex(@"\d+([._]\d+)*(?=[._-])")]
    private static partial Regex Version { get; }

    [GeneratedRegex(@"[._-](down|undo|rollback)[._-]", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex UndoWord { get; }

    // The word begins the name, stands between dots, or ends a name without a number. Flyway begins such a name with U.
    [GeneratedRegex(
        @"^U\d|^(down|undo|rollback)[._-]|\.(down|undo|rollback)\.|^\D*[_-](down|undo|rollback)\.",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex UndoName { get; }

    [GeneratedRegex(@"\bCREATE\s+(\w+\s+)?TABLE\b", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex TableDefinition { get; }

    [GeneratedRegex(@"\b(CREATE|ALTER|INSERT)\s", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex Addition { get; }

    public static bool CreatesTables(string file) => IsScript(file) && Has(file, TableDefinition);

    // A folder of migrations may have hundreds of files.
    private static string[] NamesOf(string[] inOneFolder, string[] all)
    {
        string? folder = Path.GetDirectoryName(inOneFolder[0]);
        bool isWholeFolder = inOneFolder.Length == all.Count(script => Path.GetDirectoryName(script) == folder);
        return isWholeFolder && inOneFolder.Length > 3 ? [Path.Join(folder, "*.sql")] : inOneFolder;
    }

    private static int SharedFolders(string path, string other) =>
        path.Split(Path.DirectorySeparatorChar).AsSpan().CommonPrefixLength(other.Split(Path.DirectorySeparatorChar));

    private static bool IsWebProject(string file) => ProjectBuild.IsProject(file) && File.Exists(file)
        && File.ReadAllText(file).Contains("Microsoft.NET.Sdk.Web", StringComparison.OrdinalIgnoreCase);

    private static bool IsScript(string file) => file.EndsWith(".sql", StringComparison.OrdinalIgnoreCase) && File.Exists(file);

    private static bool IsNumbered(string script) => Number.IsMatch(Path.GetFileName(script));

    private static bool IsTooLarge(string script) => new FileInfo(script).Length >= MebibytesMax << 20;

    private static bool Has(string script, Regex statement) =>
        new FileInfo(script).Length > 0 && !IsTooLarge(script) && statement.IsMatch(File.ReadAllText(script));

    // A script with a version of its own is a migration, even if it is called 004_add_cool_down.sql or 005_undo_prices.sql.
    private static bool Undoes(string script, string[] all)
    {
        static (string?, string) VersionOf(string file) => (Path.GetDirectoryName(file), Version.Match(Path.GetFileName(file)).Value);
        bool sharesVersion = all.Any(other => other != script && VersionOf(other) == VersionOf(script));
        string name = Path.GetFileName(script);
        return UndoName.IsMatch(name) || (UndoWord.IsMatch(name) && IsNumbered(script) && sharesVersion);
    }

    private string? ReasonToOmit(string script, string[] all) => script switch
    {
        _ when IsTooLarge(script) => $"a script must be smaller than {MebibytesMax} MiB",
        _ when Path.GetDirectoryName(script) != _schemaFolder => "it uses only the nearest folder that has a CREATE TABLE",
        _ when Undoes(script, all) => "such a name marks a script that undoes a migration",
        _ when !IsNumbered(script) && !Has(script, Addition) => "a script without a number needs a CREATE, an ALTER or an INSERT",
        _ => null,
    };
}
