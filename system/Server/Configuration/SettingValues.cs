using System.CommandLine;
using System.Globalization;
using Microsoft.Extensions.Configuration;

namespace SimGraph.Server.Configuration;

/// <summary>Checks a setting against the type of its option, so that an error names the key or the variable.</summary>
internal static class SettingValues
{
    /// <summary>Returns the values for the option; empty for null or an empty list.</summary>
    /// <exception cref="FormatException">The setting has the wrong type.</exception>
    public static string[] Read(IConfigurationSection setting, Option option, string location)
    {
        IConfigurationSection[] items = [.. setting.GetChildren()];
        bool isList = option.ValueType.IsArray;
        if (items.Length > 0)
        {
            return isList && Array.TrueForAll(items, static item => item.Key.All(char.IsAsciiDigit) && !string.IsNullOrEmpty(item.Value))
                ? [.. items.Select(static item => item.Value!)]
                : throw new FormatException($"{location}: expected {(isList ? "a list of values that are not empty" : "a single value")}");
        }

        if (setting.Value is not { } value || (isList && value.Length == 0))
        {
            return [];
        }

        Type type = Nullable.GetUnderlyingType(option.ValueType) ?? option.ValueType;
        string? expected = Type.GetTypeCode(type) switch
        {
            TypeCode.Int32 when !int.TryParse(value, CultureInfo.InvariantCulture, out _) => "a 32-bit integer",
            TypeCode.UInt64 when !ulong.TryParse(value, CultureInfo.InvariantCulture, out _) => "an integer that is not negative",
            TypeCode.Double when !double.TryParse(value, NumberStyles.Float, CultureInfo.InvariantCulture, out _) => "a number",
            TypeCode.Boolean when !bool.TryParse(value, out _) => "true or false",

            // An empty value is not treated as unset: a template that lost the token file path must not leave the port unprotected.
            _ when string.IsNullOrWhiteSpace(value) => "a value",
            _ => null,
        };
        return expected is null ? [value] : throw new FormatException($"{location}: expected {expected}, found '{value}'");
    }

    /// <summary>Parses an enum member by its case-insensitive name.</summary>
    /// <exception cref="FormatException">No member has that name.</exception>
    public static T ReadName<T>(string? value, string location)
        where T : struct, Enum =>
        Enum.GetNames<T>().Contains(value, StringComparer.OrdinalIgnoreCase)
            ? Enum.Parse<T>(value!, ignoreCase: true)
            : throw new FormatException($"{location}: expected one of {string.Join(", ", Enum.GetNames<T>())}, found '{value}'");
}
