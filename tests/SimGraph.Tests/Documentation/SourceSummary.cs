using System.Xml.Linq;

namespace SimGraph.Tests.Documentation;

/// <summary>
/// Reads a documentation summary as Markdown. It reads the source file, because a quick build writes no documentation file. Notes that the
/// manual does not need belong in the remarks, which are not published.
/// </summary>
internal static class SourceSummary
{
    /// <param name="instance">A rule or a doubt.</param>
    /// <param name="folder">The folder of its file, below simulation/Rules.</param>
    public static string Of(object instance, string folder)
    {
        string path = RepositoryFiles.Find("simulation", "Rules", folder, $"{instance.GetType().Name}.cs");

        // Only the comment of the class is not indented.
        return MarkdownOf(File.ReadLines(path).Where(IsComment));
    }

    /// <param name="member">A member of an enum.</param>
    /// <param name="folder">The folder of the enum's file, within the repository.</param>
    public static string OfMember(Enum member, string folder) => MarkdownOf(
        File.ReadLines(RepositoryFiles.Find(folder, $"{member.GetType().Name}.cs"))
            .Select(static line => line.Trim())
            .TakeWhile(line => line != $"{member},")
            .Reverse()
            .TakeWhile(IsComment)
            .Reverse());

    private static bool IsComment(string line) => line.StartsWith("///", StringComparison.Ordinal);

    private static string MarkdownOf(IEnumerable<string> commentLines)
    {
        string text = string.Join(' ', commentLines.Select(static line => line[3..].Trim()));
        XElement comment = XElement.Parse($"<comment>{text}</comment>", LoadOptions.PreserveWhitespace);
        return string.Concat(comment.Elements("summary").Single().Nodes().Select(MarkdownOf)).Trim();
    }

    private static string MarkdownOf(XNode node) => node switch
    {
        XText text => text.Value,
        XElement { Name.LocalName: "c" } code => $"`{code.Value}`",
        _ => throw new NotSupportedException($"The manual cannot show {node}. Move that sentence from the summary to the remarks."),
    };
}
