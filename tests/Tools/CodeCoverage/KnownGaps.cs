using System.IO.Enumeration;

namespace SimGraph.Soak.Tools.CodeCoverage;

/// <summary>
/// The methods that runs are known not to call. Each line has a file and its methods, where <c>*</c> matches anything. Each paragraph
/// begins with a comment that gives the reason.
/// </summary>
internal sealed class KnownGaps
{
    private readonly List<string> _patterns = [];

    /// <exception cref="UsageException">A line has no method or no reason.</exception>
    public KnownGaps(IEnumerable<string> lines)
    {
        bool hasReason = false;
        foreach ((int index, string line) in lines.Index())
        {
            string[] words = line.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
            if (words is [] or [['#', ..], ..])
            {
                hasReason = words.Length > 1;
                continue;
            }

            _patterns.AddRange(hasReason && words.Length > 1 ? words[1..].Select(method => $"{words[0]}:{method}")
                : throw new UsageException($"--known: line {index + 1} needs a file, its methods, and a comment above its paragraph"));
        }
    }

    /// <summary>The methods without a reached block that are not listed.</summary>
    public IEnumerable<string> Unlisted(IEnumerable<CodeBlock> blocks) =>
        Uncalled(blocks).Where(method => !_patterns.Exists(pattern => Matches(pattern, method)));

    /// <summary>The entries that are not needed for these runs.</summary>
    public IEnumerable<string> Unused(IEnumerable<CodeBlock> blocks)
    {
        List<string> uncalled = [.. Uncalled(blocks)];
        return _patterns.Where(pattern => !uncalled.Exists(method => Matches(pattern, method)));
    }

    private static IEnumerable<string> Uncalled(IEnumerable<CodeBlock> blocks) => blocks.GroupBy(static block => block.MethodId)
        .Where(static method => !method.Any(static block => block.IsReached)).Select(static method => method.Key);

    private static bool Matches(string pattern, string method) =>
        FileSystemName.MatchesSimpleExpression(pattern, method, ignoreCase: false);
}
