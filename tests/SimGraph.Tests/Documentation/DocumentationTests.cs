using System.CommandLine;
using SimGraph.Properties;
using SimGraph.Simulation.Kernel;
using SimGraph.Soak;
using SimGraph.Soak.Tools;
using Xunit;

namespace SimGraph.Tests.Documentation;

/// <summary>Checks that links resolve, that C# blocks quote compiled code, and that <c>simgraph</c> parses each command line.</summary>
public sealed class DocumentationTests
{
    /// <summary>Folders that builds, tests and tools write.</summary>
    private static readonly string[] OutputFolders =
        [".git", ".vs", "bin", "obj", "artifacts", "BenchmarkDotNet.Artifacts", "node_modules", "TestResults"];

    public static TheoryData<string> Pages => [.. PagesIn(string.Empty)];

    /// <summary>The changelog may name commands and options that no longer exist.</summary>
    public static TheoryData<string> PagesWithCommands => [.. PagesIn(string.Empty).Where(static page => page != "CHANGELOG.md")];

    public static TheoryData<string> PagesWithSources => ["README.md", .. PagesIn("docs/")];

    [Theory]
    [MemberData(nameof(Pages))]
    public void Links_lead_to_files_and_headings_that_exist(string name)
    {
        MarkdownPage page = MarkdownPage.Load(name);
        Assert.DoesNotContain(page.Links, link => !Exists(page, link));
    }

    /// <summary>
    /// Package READMEs omit the source comments, because package sites would display them. <see cref="Packaging.PackageReadmeTests"/>
    /// checks their code instead.
    /// </summary>
    [Theory]
    [MemberData(nameof(PagesWithSources))]
    public void Code_blocks_match_the_source_file_named_above_them(string name) =>
        Assert.All(MarkdownPage.Load(name).CSharpBlocks, static block =>
        {
            Assert.True(block.Source is not null, $"there is no <!-- code: FILE --> above the block that begins with {block.Lines[0]}");
            string source = Normalized(File.ReadLines(RepositoryFiles.Find(block.Source!.Split('/'))));
            int end = 0;
            foreach (string part in Normalized(block.Lines).Split("...\n"))
            {
                int begin = source.IndexOf(part, end, StringComparison.Ordinal);
                Assert.True(begin >= 0, $"{block.Source} does not contain these lines in this order:\n{part}");
                end = begin + part.Length;
            }
        });

    [Theory]
    [MemberData(nameof(PagesWithCommands))]
    public void Documented_command_lines_parse(string name)
    {
        SimGraphApp app = CreateApp();
        var tools = new ToolsApp([], Terminal.Of(TextWriter.Null, TextWriter.Null, isInteractive: false, CancellationToken.None));
        Assert.All(MarkdownPage.Load(name).ShellLines, line =>
        {
            string[]? ofTools = DocumentedCommand.ToolsArgumentsOf(line);
            if ((ofTools ?? DocumentedCommand.ArgumentsOf(line)) is { Length: > 0 } arguments)
            {
                ParseResult parsed = (ofTools is null ? app.Build() : tools.Build()).Parse(arguments);

                // A single word is a command mentioned in a sentence, so its required arguments are absent.
                bool isUnderstood = arguments is [var command] && !command.StartsWith('-')
                    ? parsed.CommandResult.Command.Name == command
                    : parsed.Errors.Count == 0;
                Assert.True(isUnderstood, $"{line}: {string.Join(' ', parsed.Errors)}");
            }
        });
    }

    [Fact]
    public void The_seed_of_the_readme_reproduces_its_bug()
    {
        string[] arguments = MarkdownPage.Load("README.md").ShellLines.Select(DocumentedCommand.ArgumentsOf).OfType<string[]>()
            .Single(static words => words is ["repro", ..]);

        Assert.Equal((int)ViolationClass.Safety, CreateApp().Run(arguments));
    }

    [Fact]
    public void The_reference_has_every_command_and_exit_code()
    {
        string page = File.ReadAllText(RepositoryFiles.Find("docs", "reference", "command-line.md"));
        Assert.All(
            CreateApp().Build().Subcommands.Where(static command => !command.Hidden),
            command => Assert.Contains($"`{command.Name}`", page, StringComparison.Ordinal));
        Assert.All(
            Enum.GetValues<ViolationClass>(),
            kind => Assert.Contains($"| {(int)kind} | {kind}:", page, StringComparison.OrdinalIgnoreCase));
    }

    internal static SimGraphApp CreateApp()
    {
        var terminal = Terminal.Of(TextWriter.Null, TextWriter.Null, isInteractive: false, CancellationToken.None);
        return new SimGraphApp(ScenarioCatalog.All, terminal);
    }

    /// <summary>Returns the Markdown files at any depth. The folder is empty for the repository's root, or ends with a slash.</summary>
    private static IEnumerable<string> PagesIn(string folder)
    {
        var directory = new DirectoryInfo(RepositoryFiles.Find(folder));
        return directory.GetDirectories()
            .Where(static child => child.LinkTarget is null && !OutputFolders.Contains(child.Name, StringComparer.Ordinal))
            .SelectMany(child => PagesIn($"{folder}{child.Name}/"))
            .Concat(directory.GetFiles("*.md").Select(file => $"{folder}{file.Name}"))
            .Order(StringComparer.Ordinal);
    }

    private static bool Exists(MarkdownPage page, string link)
    {
        string[] parts = link.Split('#');
        string target = parts[0].Length == 0 ? page.Path : Path.GetFullPath(Path.Join(Path.GetDirectoryName(page.Path), parts[0]));
        return parts.Length == 1
            ? Path.Exists(target)
            : File.Exists(target) && MarkdownPage.Load(Path.GetRelativePath(RepositoryFiles.Find(), target)).Anchors.Contains(parts[1]);
    }

    private static string Normalized(IEnumerable<string> lines) =>
        string.Concat(lines.Select(static line => line.Trim()).Where(static line => line.Length > 0).Select(static line => $"{line}\n"));
}
