using System.Text;

namespace SimGraph.Hosting.Model.Syntax;

/// <summary>Replaces <c>$NAME</c>, <c>${NAME}</c>, and the forms with <c>-</c>, <c>+</c> and <c>?</c>, with or without a colon.</summary>
/// <param name="input">Limits the size of the results.</param>
/// <param name="lookup">Returns null for a variable that is not set.</param>
/// <param name="isShell">Whether the text is that of a shell or a Dockerfile, whose further forms are left as they are.</param>
internal sealed class Interpolation(ComposeInput input, Func<string, string?> lookup, bool isShell = false)
{
    public string? this[string name] => lookup(name);

    public string Expand(string text, SourceLine line) =>
        text.Contains('$', StringComparison.Ordinal) ? Expand(text, line, depth: 0) : text;

    /// <summary>Reads the reference whose dollar sign is at the position, and advances the position to its last character.</summary>
    public string ReadReference(string text, ref int position, SourceLine line, int depth = 0)
    {
        int start = position;
        char next = start + 1 < text.Length ? text[start + 1] : '\0';
        if (next != '{')
        {
            string bare = NameAt(text, start + 1);
            position += next == '$' ? 1 : bare.Length;
            return bare.Length == 0 ? "$" : ValueOf(bare, line);
        }

        int end = ClosingBrace(text, start + 2);
        string name = NameAt(text, start + 2);
        string rest = end < 0 ? string.Empty : text[(start + 2 + name.Length)..end];
        string operation = rest.StartsWith(':') ? rest[1..] : rest;
        if (end < 0 || name.Length == 0 || (rest.Length > 0 && operation is not ['-' or '+' or '?', ..]))
        {
            input.Charge(text.Length, line);
            return isShell ? "$" : throw line.Error(
                $"{Spelling.Quote(text[start..(end < 0 ? text.Length : end + 1)])} is not of the form ${{NAME}} or ${{NAME:-default}}; "
                + "write $$ for a dollar sign");
        }

        position = end;
        bool isSet = lookup(name) is { } value && (value.Length > 0 || !rest.StartsWith(':'));
        return (operation, isSet) switch
        {
            (['-', .. var other], false) => Expand(other, line, depth + 1),
            (['+', .. var other], _) => isSet ? Expand(other, line, depth + 1) : string.Empty,
            (['?', .. var reason], false) => throw line.Error(
                $"the variable {name} is required{(reason.Length > 0 ? $": {Expand(reason, line, depth + 1)}" : string.Empty)}"),
            _ => ValueOf(name, line),
        };
    }

    private string Expand(string text, SourceLine line, int depth)
    {
        if (depth > ComposeInput.DepthMax)
        {
            throw line.Error($"variables are nested more than {ComposeInput.DepthMax} levels deep");
        }

        var result = new StringBuilder();
        for (int i = 0; i < text.Length; i++)
        {
            if (text[i] == '$')
            {
                result.Append(ReadReference(text, ref i, line, depth));
            }
            else
            {
                result.Append(text[i]);
            }
        }

        return result.ToString();
    }

    private string ValueOf(string name, SourceLine line)
    {
        string? value = lookup(name);
        input.Charge(ComposeInput.ValueCost + (value?.Length ?? 0), line);
        if (value is null && !isShell)
        {
            input.NoteUnset(name, line);
        }

        return value ?? string.Empty;
    }

    private static string NameAt(string text, int start)
    {
        int end = start;
        while (end < text.Length && (char.IsAsciiLetter(text[end]) || text[end] == '_' || (end > start && char.IsAsciiDigit(text[end]))))
        {
            end++;
        }

        return text[start..end];
    }

    // A default may contain braces, as in JSON.
    private static int ClosingBrace(string text, int start)
    {
        for (int i = start, open = 1; i < text.Length; i++)
        {
            if (text[i] == '{')
            {
                open++;
            }
            else if (text[i] == '}')
            {
                open--;
            }

            if (open == 0)
            {
                return i;
            }
        }

        return text.LastIndexOf('}') is var last && last >= start ? last : -1;
    }
}
