// An option counts as varied if a scenario assigns it a computed value, or two different constants. An asynchronous method counts as used
// if a scenario can reach it, and a command or query if a scenario constructs it.

using System.IO.Enumeration;
using Mono.Cecil;
using SimGraph.Properties;
using SimGraph.Storage.Graph;
using Xunit;

namespace SimGraph.Tests.Properties;

public sealed class UndrawnMembersTests
{
    private const string Exemptions = "properties/undrawn.txt";

    [Fact, Slow]
    public void Every_public_option_and_operation_is_drawn_or_exempt()
    {
        string[] undrawn = FindUndrawn();
        string[] exempt =
        [
            .. File.ReadLines(RepositoryFiles.Find(Exemptions)).Where(static line => line is [not '#', ..])
                .Select(static line => line.Split(' '))
                .SelectMany(static words => words.Length == 1 ? words : words[1..].Select(member => $"{words[0]}.{member}")),
        ];

        string[] problems =
        [
            .. undrawn.Where(name => !exempt.Any(pattern => Matches(pattern, name)))
                .Select(static name => $"No scenario draws {name}. Draw it, or list it with a reason in {Exemptions}."),
            .. exempt.Where(pattern => !undrawn.Any(name => Matches(pattern, name)))
                .Select(static pattern => $"{pattern} is drawn, or does not exist. Remove it from {Exemptions}."),
        ];

        Assert.True(problems.Length == 0, string.Join('\n', problems));
    }

    private static bool Matches(string pattern, string name) => FileSystemName.MatchesSimpleExpression(pattern, name, ignoreCase: false);

    private static string[] FindUndrawn()
    {
        string system = Path.Join(Path.GetDirectoryName(RepositoryFiles.Find("SimGraph.sln")), "system");

        // The server is a program: its commands only call the libraries.
        ModuleDefinition[] libraries =
        [
            .. Directory.GetDirectories(system).SelectMany(static folder => Directory.GetFiles(folder, "*.csproj"))
                .Select(static project => Path.GetFileNameWithoutExtension(project)).Where(static name => name != "SimGraph.Server")
                .Select(static name => Read(Path.Join(AppContext.BaseDirectory, $"{name}.dll"))),
        ];
        var undrawn = new UndrawnMembers(Read(typeof(ScenarioCatalog).Assembly.Location), libraries);
        return
        [
            .. undrawn.Options(), .. undrawn.Operations(), .. undrawn.Requests(nameof(GraphOperation)),
            .. undrawn.Requests(nameof(GraphQuery)),
        ];
    }

    private static ModuleDefinition Read(string path) => ModuleDefinition.ReadModule(new MemoryStream(File.ReadAllBytes(path)));
}
