namespace SimGraph.Regression;

/// <summary>A trial has shown a defect. The message has its calls, its rows, the rule and a repair.</summary>
public sealed class FindingException : Exception
{
    internal FindingException(string message, IReadOnlyList<string> rules)
        : base(message) => Rules = rules;

    /// <summary>The rules that fail the test, such as <c>lost-update</c>.</summary>
    public IReadOnlyList<string> Rules { get; }
}
