using System.Globalization;
using SimGraph.Storage.Graph;

namespace SimGraph.Transfer.Importing;

/// <summary>
/// Identifies a node by the value of a property. The integer 7 and the text "7" are the same key, because a CSV file does not tell them
/// apart, and the ends of its edges are always texts.
/// </summary>
/// <param name="Label">The label of the node; null for any node.</param>
/// <param name="Property">The property that has the value.</param>
/// <param name="Text">The value as it is written.</param>
internal readonly record struct NodeKey(string? Label, string Property, string Text)
{
    /// <summary>The values that a node with this key may have.</summary>
    public PropertyValue[] Values => IntegerOf(Text) is { } integer ? [PropertyValue.From(Text), integer] : [PropertyValue.From(Text)];

    /// <summary>Returns null unless the text is the usual spelling of an integer; 007 and +7 are only texts.</summary>
    public static PropertyValue? IntegerOf(string text) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out long value) && TextOf(value) == text
            ? PropertyValue.From(value)
            : null;

    public static string TextOf(long value) => value.ToString(CultureInfo.InvariantCulture);

    /// <summary>Describes a key that more than one node has.</summary>
    public string Ambiguity => $"several nodes of the graph have {this}: make the key unique"
        + (Label is null ? $", or name the label, as in LABEL={Property} or the columns :START_ID(LABEL) and :END_ID(LABEL)" : "");

    public override string ToString() => Label is null ? $"{Property} '{Text}'" : $"the label {Label} and {Property} '{Text}'";
}
