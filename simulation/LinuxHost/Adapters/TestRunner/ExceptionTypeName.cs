namespace SimGraph.TestRunner;

/// <summary>Recovers the type of an exception from the message of a framework that reports only text.</summary>
internal static class ExceptionTypeName
{
    /// <summary>Splits "type, separator, message". Any other text is returned without a type.</summary>
    public static (string? Type, string? Message) Split(string? text, string separator) =>
        text?.Split(separator, 2) is [var type, var message] && type.EndsWith("Exception", StringComparison.Ordinal)
            && !type.Any(char.IsWhiteSpace) ? (type, message) : (null, text);
}
