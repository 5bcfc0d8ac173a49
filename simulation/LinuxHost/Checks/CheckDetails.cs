using System.ComponentModel;
using System.Globalization;
using System.Runtime.CompilerServices;
using System.Text;

namespace SimGraph.Checks;

/// <summary>Formats the details of a check only if it fails in the simulator. Only the compiler uses this type.</summary>
[InterpolatedStringHandler]
[EditorBrowsable(EditorBrowsableState.Never)]
public readonly struct CheckDetails
{
    private readonly StringBuilder? _text;

    /// <summary>Starts an interpolated string.</summary>
    /// <param name="literalLength">The number of constant characters.</param>
    /// <param name="formattedCount">The number of expressions.</param>
    /// <param name="condition">The condition of the check.</param>
    /// <param name="isNeeded">Whether the expressions must be evaluated.</param>
    public CheckDetails(int literalLength, int formattedCount, bool condition, out bool isNeeded)
    {
        isNeeded = !condition && Check.IsSimulated;
        _text = isNeeded ? new StringBuilder(literalLength + formattedCount) : null;
    }

    internal string? Text => _text?.ToString();

    /// <summary>Appends constant text.</summary>
    public void AppendLiteral(string value) => _text?.Append(value);

    /// <summary>Appends a value, in the invariant culture.</summary>
    public void AppendFormatted<T>(T value, int alignment = 0, string? format = null)
    {
        string text = (value is IFormattable formattable ? formattable.ToString(format, CultureInfo.InvariantCulture) : value?.ToString())
            ?? string.Empty;
        _text?.Append(alignment < 0 ? text.PadRight(-alignment) : text.PadLeft(alignment));
    }
}
