using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.Hosting;

/// <summary>A copy of a sample, and the page whose commands, edits and outputs a test follows on it.</summary>
internal sealed class GuidedSample(HostedTool tool, string sample, params string[] page)
{
    private readonly string[] _page = File.ReadAllLines(RepositoryFiles.Find(page));

    /// <summary>The heading at which the sample begins, if the page has another sample before it.</summary>
    public string? FirstLine { get; init; }

    public string[] Lines => [.. _page.SkipWhile(line => FirstLine is not null && line != FirstLine)];

    public string PathOf(string file) => Path.Join(tool.Folder, sample, file);

    public void Copy(params string[] subfolders)
    {
        foreach (string folder in subfolders.Prepend("."))
        {
            string target = Directory.CreateDirectory(PathOf(folder)).FullName;
            foreach (string file in Directory.GetFiles(Path.Join(RepositoryFiles.Find(sample), folder)))
            {
                File.Copy(file, Path.Join(target, Path.GetFileName(file)));
            }
        }
    }

    public string[] FirstCommand(string name)
    {
        string command = Lines.First(line => line.StartsWith($"    simgraph {name} ", StringComparison.Ordinal));
        return command.Split('#')[0].Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..];
    }

    /// <summary>An excerpt has whole lines of the output in their order. An ellipsis stands for any text within a line.</summary>
    /// <remarks>A line that begins with the word <paramref name="exceptLine"/> is not compared.</remarks>
    public void AssertShows(string excerpt, string output, string? exceptLine = null)
    {
        string[] printed = output.Split('\n');
        int position = -1;
        foreach (string shown in Block($"output: {excerpt}").Where(line => line.TrimStart().Split(' ')[0] != exceptLine))
        {
            string pattern = string.Join(".*", shown.Split('…').Select(Regex.Escape));
            position = Array.FindIndex(printed, position + 1, line => Regex.IsMatch(line, $"^{pattern}$"));
            Assert.True(position >= 0, $"This line is missing or out of order:\n{shown}\nThe output is:\n{output}");
        }
    }

    public void ApplyEdit(string file)
    {
        string[] diff = Block($"edit: {file}");
        string Without(char sign) => string.Join('\n', diff.Where(line => line[0] != sign).Select(static line => line[1..]));

        string path = PathOf(file);
        string code = File.ReadAllText(path);
        Assert.Contains(Without('+'), code, StringComparison.Ordinal);
        File.WriteAllText(path, code.Replace(Without('+'), Without('-'), StringComparison.Ordinal));
    }

    /// <summary>Returns the lines of the fenced block that follows an HTML comment.</summary>
    private string[] Block(string comment)
    {
        string[] lines = [.. Lines.SkipWhile(line => line != $"<!-- {comment} -->").Skip(2).TakeWhile(static line => line != "```")];
        Assert.NotEmpty(lines);
        return lines;
    }
}
