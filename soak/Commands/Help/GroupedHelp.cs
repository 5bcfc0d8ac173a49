using System.CommandLine;
using System.CommandLine.Completions;
using System.Globalization;

namespace SimGraph.Soak.Commands.Help;

/// <summary>Prints the help of a command with its <see cref="OptionGroups"/>. System.CommandLine has no public layout for that.</summary>
internal sealed class GroupedHelp(TextWriter output, int width)
{
    private const int DescriptionColumn = 30;

    public void Write(Command command)
    {
        output.WriteLine("Description:");
        WriteRow(string.Empty, command.Description, column: 2);
        output.WriteLine();
        output.WriteLine("Usage:");
        output.WriteLine($"  simgraph {string.Join(' ', [command.Name, .. command.Arguments.Select(UsageOf)])} [options]");
        output.WriteLine();
        if (command.Arguments.Count > 0)
        {
            WriteSection("Arguments", command.Arguments.Select(static argument => ($"<{argument.Name}>", $"{argument.Description}")));
        }

        foreach ((string title, Option[] options) in OptionGroups.Of(command))
        {
            WriteSection(title, options.Select(static option => (LabelOf(option), $"{option.Description}{DefaultOf(option)}")));
        }
    }

    private static string UsageOf(Argument argument)
    {
        string name = argument.Arity.MaximumNumberOfValues > 1 ? $"<{argument.Name}>..." : $"<{argument.Name}>";
        return argument.Arity.MinimumNumberOfValues == 0 ? $"[{name}]" : name;
    }

    private static string LabelOf(Option option)
    {
        string names = string.Join(", ", option.Aliases.Append(option.Name).OrderBy(static name => name.Length));
        string value = option.HelpName ?? string.Join('|', option.GetCompletions(CompletionContext.Empty).Select(static one => one.Label));
        return option is Option<bool> or Option<bool?> ? names : $"{names} <{value}>";
    }

    private static string DefaultOf(Option option) => (option.HasDefaultValue ? option.GetDefaultValue() : null) switch
    {
        null or bool or Array => string.Empty,
        var value => string.Create(CultureInfo.InvariantCulture, $" [default: {value}]"),
    };

    private void WriteSection(string title, IEnumerable<(string Label, string Text)> rows)
    {
        output.WriteLine($"{title}:");
        foreach ((string label, string text) in rows)
        {
            WriteRow($"  {label} ", text, DescriptionColumn);
        }

        output.WriteLine();
    }

    private void WriteRow(string label, string? text, int column)
    {
        string line = label;
        if (line.Length >= column)
        {
            output.WriteLine(line.TrimEnd());
            line = string.Empty;
        }

        foreach (string word in $"{text}".Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries))
        {
            if (line.Length > column && line.Length + 1 + word.Length > width)
            {
                output.WriteLine(line);
                line = string.Empty;
            }

            line = $"{line.PadRight(column - 1)} {word}";
        }

        output.WriteLine(line);
    }
}
