namespace SimGraph.Rules.Generation;

/// <summary>The value of an input as JSON. Its placeholders let another user send the same request.</summary>
/// <param name="Text">Such as <c>"«user»@example.com"</c>, or <c>{{«source».response.body.$.id}}</c>.</param>
/// <param name="Source">The earlier request to which it refers, if any.</param>
internal sealed record InputValue(string Text, RequestStep? Source = null)
{
    public const string User = "«user»", SourceName = "«source»";

    /// <summary>Stands for 1 or 2, by the user.</summary>
    public const string UserNumber = "«number»";

    /// <summary>Placeholders for three letters and for four digits, which differ in each step because many values must be unique.</summary>
    public const string Letters = "«letters»", Digits = "«digits»";

    public static InputValue Omitted { get; } = new(string.Empty);

    /// <summary>An object or a list that has the values of its children.</summary>
    public static InputValue Filled { get; } = new("«children»");

    public static InputValue EmptyObject { get; } = new("{}");

    public static InputValue EmptyList { get; } = new("[]");

    public static InputValue OfText(string text) =>
        new($"\"{text.Replace(@"\", @"\\", StringComparison.Ordinal).Replace("\"", "\\\"", StringComparison.Ordinal)}\"");
}
