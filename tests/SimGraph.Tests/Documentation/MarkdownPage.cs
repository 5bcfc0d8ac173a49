using System.Text;
using System.Text.RegularExpressions;

namespace SimGraph.Tests.Documentation;

/// <summary>The testable parts of a documentation page: links, code and command lines.</summary>
internal sealed partial class MarkdownPage
{
    private const string CodeSource = "<!-- code: ";
    private const string CodeSourceEnd = " -->";
    private const string SavedFile = "<!-- save: ";

    private readonly List<string> _text = [];
    private readonly List<string> _codeLines = [];

    private MarkdownPage(string path)
    {
        Path = path;
        Read(File.ReadAllLines(path));
    }

    public string Path { get; }

    /// <summary>
    /// The C# blocks, each with the file that the comment above it names. A block that the reader saves as a file is left out, because
    /// .ci/checks/tutorial compiles and runs it.
    /// </summary>
    public List<(string? Source, string[] Lines)> CSharpBlocks { get; } = [];

    /// <summary>Link targets, excluding external URLs.</summary>
    public IEnumerable<string> Links => _text
        .SelectMany(static line => Link().Matches(InlineCode().Replace(line, string.Empty)))
        .Select(static match => match.Groups[1].Value)
        .Where(static target => !target.Contains("://", StringComparison.Ordinal));

    public IEnumerable<string> Anchors => _text
        .Where(static line => line.StartsWith('#'))
        .Select(static line => AnchorOf(line.TrimStart('#').Trim()));

    /// <summary>Code block lines and inline code, as a shell would read them.</summary>
    public IEnumerable<string> ShellLines => _codeLines.Concat(_text
        .SelectMany(static line => InlineCode().Matches(line))
        .Select(static match => match.Groups[1].Value.Replace(@"\|", "|", StringComparison.Ordinal)));

    public static MarkdownPage Load(string name) => new(RepositoryFiles.Find(name.Split('/')));

    private static string AnchorOf(string heading)
    {
        IEnumerable<char> kept = heading.ToLowerInvariant()
            .Where(static letter => char.IsLetterOrDigit(letter) || letter is ' ' or '-' or '_');
        return string.Concat(kept).Replace(' ', '-');
    }

    private void Read(string[] lines)
    {
        for (int i = 0; i < lines.Length; i++)
        {
            if (lines[i].StartsWith("```", StringComparison.Ordinal))
            {
                string[] block = [.. lines.Skip(i + 1).TakeWhile(static line => line != "```")];
                Add(block, isCSharp: lines[i] == "```csharp", above: i > 0 ? lines[i - 1] : string.Empty);
                i += block.Length + 1;
            }
            else if (lines[i].StartsWith("    ", StringComparison.Ordinal))
            {
                string[] block = [.. lines.Skip(i).TakeWhile(static line => line.StartsWith("    ", StringComparison.Ordinal))];
                Add(block, isCSharp: false, above: string.Empty);
                i += block.Length - 1;
            }
            else
            {
                _text.Add(lines[i]);
            }
        }
    }

    private void Add(string[] block, bool isCSharp, string above)
    {
        if (above.StartsWith(SavedFile, StringComparison.Ordinal))
        {
            return;
        }

        if (isCSharp)
        {
            string? source = above.StartsWith(CodeSource, StringComparison.Ordinal) ? above[CodeSource.Length..^CodeSourceEnd.Length]
                : null;
            CSharpBlocks.Add((source, block));
            return;
        }

        var joined = new StringBuilder();
        foreach (string line in block)
        {
            joined.Append(line.TrimEnd('\\').Trim()).Append(' ');
            if (!line.EndsWith('\\'))
            {
                _codeLines.Add(joined.ToString().Trim());
                joined.Clear();
            }
        }
    }

    [GeneratedRegex(@"\]\(([^)\s]+)\)")]
    private static partial Regex Link();

    [GeneratedRegex("`([^`]+)`")]
    private static partial Regex InlineCode();
}
