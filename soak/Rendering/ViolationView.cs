using System.Globalization;
using System.Text;
using SimGraph.Simulation.Kernel;
using SimGraph.Simulation.Reports;
using Spectre.Console;

namespace SimGraph.Soak.Rendering;

/// <summary>Prints a violation without a report, and named lines. Lines are never wrapped, so that they can be copied.</summary>
internal static class ViolationView
{
    private const int MessageLinesMax = 40;
    private const int OptionsWidth = 100;

    public static void WriteHead(Violation violation, Terminal terminal)
    {
        terminal.Console.MarkupLine($"[red bold]{Markup.Escape(Finding.HeadingOf(violation))}[/]");
        string[] lines = violation.Message.Split('\n');
        foreach (string line in lines.Take(MessageLinesMax))
        {
            terminal.Out.WriteLine($"  {line.TrimEnd()}");
        }

        if (lines.Length > MessageLinesMax)
        {
            terminal.Out.WriteLine($"  and {lines.Length - MessageLinesMax} more lines");
        }

        WritePlace(violation, terminal);
    }

    public static void WritePlace(Violation violation, Terminal terminal) => Line(
        terminal, "at", string.Create(CultureInfo.InvariantCulture, $"step {violation.Step}, virtual time {Quantity.At(violation.At)} s"));

    public static void WriteOptions(IReadOnlyList<KeyValuePair<string, string>> options, Terminal terminal)
    {
        var line = new StringBuilder();
        string name = "options";
        void Flush()
        {
            if (line.Length > 0)
            {
                Line(terminal, name, line.ToString());
                name = string.Empty;
                line.Clear();
            }
        }

        int zeros = options.Count(option => option.Value == "0");
        foreach ((string key, string value) in options.Where(option => option.Value != "0"))
        {
            // A list element, such as a step of the fault script, gets its own line.
            bool alone = key.EndsWith(']');
            string option = $"{key}={value}";
            if (alone || line.Length + option.Length >= OptionsWidth)
            {
                Flush();
            }

            line.Append(line.Length > 0 ? " " : string.Empty).Append(option);
            if (alone)
            {
                Flush();
            }
        }

        Flush();
        if (zeros > 0)
        {
            Line(terminal, name, $"and {zeros} more that are 0");
        }
    }

    public static void Line(Terminal terminal, string name, string text) => terminal.Out.WriteLine($"  {name,-10} {text}");
}
