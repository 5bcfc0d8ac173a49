using System.Text.RegularExpressions;
using Xunit;

namespace SimGraph.Tests.Http.Search;

/// <summary>
/// Runs the example requests of docs/database/queries.md and compares the responses with the documented ones, where … matches any text.
/// </summary>
public sealed partial class QueryPageTests
{
    [Fact]
    public void The_documented_examples_return_the_documented_responses()
    {
        string page = File.ReadAllText(RepositoryFiles.Find("docs", "database", "queries.md")).ReplaceLineEndings("\n");
        Match[] examples = Example().Matches(page).ToArray();
        Assert.Equal(11, examples.Length);
        HttpLab.Run(1, async lab =>
        {
            foreach (Match example in examples)
            {
                MemoryExchange answer = await lab.AskAsync(1, "POST", example.Groups["path"].Value, example.Groups["body"].Value);
                Assert.Equal(200, answer.Status);
                string expected = example.Groups["answer"].Value.Replace("\n    ", "\n", StringComparison.Ordinal).TrimStart('\n');
                Assert.Matches($"^{string.Join(".*", expected.Split('…').Select(Regex.Escape))}", answer.Text);
            }
        });
    }

    [GeneratedRegex(
        @"^    curl -d '(?<body>[^']*)' localhost:8080(?<path>/\w+)(?<answer>(\n    \{.*)*)",
        RegexOptions.Multiline | RegexOptions.ExplicitCapture)]
    private static partial Regex Example();
}
