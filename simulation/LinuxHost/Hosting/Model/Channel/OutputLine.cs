namespace SimGraph.Hosting.Model.Channel;

/// <summary>A line of a run's output, such as <c>1.2500 db | ready</c>, without its time.</summary>
/// <param name="Machine">Empty if no simulated program has printed the line.</param>
/// <param name="Text">What the program has printed.</param>
internal readonly record struct OutputLine(string Machine, string Text)
{
    public const string Separator = " | ";

    public static OutputLine Parse(string line) => line.Split(Separator, 2) is [var prefix, var text]
        ? new(prefix[(prefix.LastIndexOf(' ') + 1)..], text)
        : new(string.Empty, line);
}
