using System.Text;
using System.Text.RegularExpressions;
using SimGraph.Hosting.Model.Syntax;
using SimGraph.Simulation.TextFiles;

namespace SimGraph.Hosting.Driver.Systems.Compose.Syntax;

/// <summary>Reads <c>.env</c> and the files of <c>env_file</c>.</summary>
internal static partial class EnvironmentFile
{
    /// <summary>Adds the variables of a file to those of earlier files.</summary>
    /// <param name="input">Reads the file.</param>
    /// <param name="reference">The path of the file.</param>
    /// <param name="outer">The variables of the project, which take precedence in references.</param>
    /// <param name="variables">Receives the variables.</param>
    /// <param name="isRaw">Whether quotes and dollar signs have no meaning.</param>
    public static void Read(
        ComposeInput input, ComposeNode reference, Func<string, string?> outer, Dictionary<string, string> variables, bool isRaw = false)
    {
        string path = reference.AsPath();
        string[] lines = input.Read(path, reference.Line).Split('\n');
        var interpolation = new Interpolation(input, name => outer(name) ?? variables.GetValueOrDefault(name));
        for (int i = 0; i < lines.Length; i++)
        {
            if (lines[i].TrimStart() is "" or ['#', ..])
            {
                continue;
            }

            var line = new SourceLine(path, reference.Line.Folder, i + 1);
            Match match = Assignment().Match(lines[i]);
            if (!match.Success)
            {
                line.RefuseInvalidBytes(lines[i]);
                throw line.Error($"this line is not of the form NAME=VALUE{LookAlikes.HintFor(lines[i])}");
            }

            string name = match.Groups["name"].Value;
            Group written = match.Groups["value"];
            string? value = !written.Success ? outer(name) : isRaw ? Checked(written.Value, line) : written.Value.TrimStart() switch
            {
                ['\'', ..] quoted => ReadQuoted(quoted, lines, ref i, line),
                ['"', ..] quoted => interpolation.Expand(ReadQuoted(quoted, lines, ref i, line), line),
                var plain => interpolation.Expand(Checked(plain.Split(" #")[0].TrimEnd(), line), line),
            };
            if (value is not null)
            {
                variables[name] = value;
            }
        }

        string Checked(string unquoted, SourceLine line)
        {
            line.RefuseInvalidBytes(unquoted);
            input.NoteLookAlikes(line, unquoted);
            return unquoted;
        }
    }

    /// <summary>Reads a value that may continue in further lines, and advances the index to its last line.</summary>
    private static string ReadQuoted(string first, string[] lines, ref int index, SourceLine line)
    {
        char quote = first[0];
        var value = new StringBuilder();
        for (string text = first[1..]; ; text = $"\n{lines[index]}")
        {
            SourceLine current = line with { Number = index + 1 };
            for (int i = 0; i < text.Length; i++)
            {
                if (text[i] == quote)
                {
                    current.RefuseInvalidBytes(text[..i]);
                    string rest = text[(i + 1)..];
                    return rest.TrimStart() is "" or ['#', ..] ? value.ToString()
                        : throw current.Error($"only a comment may follow the closing {quote}{LookAlikes.HintFor(rest)}");
                }

                if (quote == '"' && OctalEscape().Match(text, i) is { Success: true } octal)
                {
                    value.Append((char)Convert.ToByte(octal.Value[1..], 8));
                    i += octal.Length - 1;
                    continue;
                }

                if (text[i] == '\\' && i + 1 < text.Length)
                {
                    value.Append(Unescape(text[++i], quote));
                }
                else
                {
                    value.Append(text[i]);
                }
            }

            current.RefuseInvalidBytes(text);
            if (++index == lines.Length)
            {
                throw line.Error($"the {quote} of this value is not closed{LookAlikes.HintFor(first)}");
            }
        }
    }

    private static string Unescape(char letter, char quote) => (quote, letter) switch
    {
        _ when letter == quote => $"{quote}",
        ('"', 'a') => "\a",
        ('"', 'b') => "\b",
        ('"', 'f') => "\f",
        ('"', 'v') => "\v",
        ('"', 'n') => "\n",
        ('"', 'r') => "\r",
        ('"', 't') => "\t",
        ('"', '\\') => "\\",
        ('"', '$') => "$$",
        _ => $"\\{letter}",
    };

    [GeneratedRegex(@"\G\\0(?!000)[0-3][0-7]{2}")]
    private static partial Regex OctalEscape();

    // A colon also separates, but the name of a setting such as Logging:Level=Debug contains one.
    [GeneratedRegex(
        @"^\s*(?:export\s+)?(?:(?<name>[\w.\[\]-]+(?::[\w.\[\]-]+)*)\s*=(?<value>.*)|(?<name>[\w.\[\]-]+)\s*(?::(?<value>.*))?)$")]
    private static partial Regex Assignment();
}
