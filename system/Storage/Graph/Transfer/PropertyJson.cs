using System.Globalization;
using System.Text.Json;

namespace SimGraph.Storage.Graph;

/// <summary>Lossless JSON encoding of property values; see docs/database/archive-formats.md.</summary>
internal static class PropertyJson
{
    private const string TimeFormat = "yyyy-MM-dd'T'HH:mm:ss.fffffff'Z'";

    public static void Write(Utf8JsonWriter writer, PropertyMap properties)
    {
        writer.WriteStartObject("properties");
        for (int i = 0; i < properties.Count; i++)
        {
            writer.WritePropertyName(properties.KeyAt(i));
            GraphJson.WriteValue(writer, properties.ValueAt(i));
        }

        writer.WriteEndObject();
    }

    /// <summary>Reads the output of <see cref="Write(Utf8JsonWriter, PropertyMap)"/>.</summary>
    /// <exception cref="FormatException">The JSON is not a valid property object.</exception>
    /// <exception cref="ArgumentException">A name or value exceeds a limit.</exception>
    public static PropertyMap Read(JsonElement properties)
    {
        List<(string, PropertyValue)> read = [];
        foreach (JsonProperty property in properties.EnumerateObject())
        {
            read.Add((property.Name, ReadValue(property)));
        }

        return PropertyMap.Of([.. read]);
    }

    private static PropertyValue ReadValue(JsonProperty property)
    {
        try
        {
            return ReadValue(property.Value);
        }
        catch (Exception exception) when (exception is FormatException or ArgumentException or InvalidOperationException)
        {
            throw new FormatException($"property '{property.Name}': {exception.Message}", exception);
        }
    }

    /// <summary>Writes the value into an open object, as a single member whose name is the kind.</summary>
    public static void Write(Utf8JsonWriter writer, PropertyValue value)
    {
        switch (value.Kind)
        {
            case PropertyKind.Text:
                writer.WriteString("text", value.Payload);
                break;
            case PropertyKind.Int64:
                writer.WriteNumber("int64", value.Bits);
                break;
            case PropertyKind.Float64:
                writer.WritePropertyName("float64");
                WriteNumber(writer, value.AsFloat64());
                break;
            case PropertyKind.Boolean:
                writer.WriteBoolean("boolean", value.AsBoolean());
                break;
            case PropertyKind.Bytes:
                writer.WriteBase64String("bytes", value.Payload);
                break;
            case PropertyKind.Timestamp:
                writer.WriteString("timestamp", value.AsTimestamp().ToString(TimeFormat, CultureInfo.InvariantCulture));
                break;
            default:
                WriteArray(writer, value);
                break;
        }
    }

    private static void WriteArray(Utf8JsonWriter writer, PropertyValue value)
    {
        writer.WriteStartArray(value.Kind switch
        {
            PropertyKind.Vector => "vector",
            PropertyKind.TextArray => "texts",
            PropertyKind.Int64Array => "int64s",
            PropertyKind.Float64Array => "float64s",
            _ => "booleans",
        });
        switch (value.Kind)
        {
            case PropertyKind.Vector:
                foreach (float number in value.AsVector())
                {
                    WriteNumber(writer, number);
                }

                break;
            case PropertyKind.TextArray:
                foreach (string text in value.AsTextArray())
                {
                    writer.WriteStringValue(text);
                }

                break;
            case PropertyKind.Int64Array:
                foreach (long number in value.AsInt64Array())
                {
                    writer.WriteNumberValue(number);
                }

                break;
            case PropertyKind.Float64Array:
                foreach (double number in value.AsFloat64Array())
                {
                    WriteNumber(writer, number);
                }

                break;
            default:
                foreach (bool flag in value.AsBooleanArray())
                {
                    writer.WriteBooleanValue(flag);
                }

                break;
        }

        writer.WriteEndArray();
    }

    private static void WriteNumber(Utf8JsonWriter writer, double number)
    {
        if (double.IsFinite(number))
        {
            writer.WriteNumberValue(number);
        }
        else
        {
            writer.WriteStringValue(string.Create(CultureInfo.InvariantCulture, $"0x{BitConverter.DoubleToUInt64Bits(number):x16}"));
        }
    }

    private static void WriteNumber(Utf8JsonWriter writer, float number)
    {
        if (float.IsFinite(number))
        {
            writer.WriteNumberValue(number);
        }
        else
        {
            writer.WriteStringValue(string.Create(CultureInfo.InvariantCulture, $"0x{BitConverter.SingleToUInt32Bits(number):x8}"));
        }
    }

    /// <summary>
    /// Reads the output of <see cref="Write(Utf8JsonWriter, PropertyValue)"/>, or a bare value whose JSON type determines the kind.
    /// </summary>
    /// <exception cref="FormatException">The JSON is not a valid value.</exception>
    /// <exception cref="ArgumentException">The value exceeds a limit.</exception>
    public static PropertyValue ReadValue(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Object => ReadNamedKind(value),
        JsonValueKind.String => PropertyValue.From(JsonScalars.Text(value)),
        JsonValueKind.Number => ReadNumber(value),
        JsonValueKind.True or JsonValueKind.False => PropertyValue.From(value.GetBoolean()),
        JsonValueKind.Null => throw new FormatException("null is not a valid value: leave the property out, or remove it"),
        _ => throw new FormatException(
            "a value is a text, a number, true, false, or an object that names the kind, such as {\"int64s\":[1,2]}"),
    };

    private static PropertyValue ReadNumber(JsonElement number)
    {
        if (number.TryGetInt64(out long integer))
        {
            return PropertyValue.From(integer);
        }

        string text = number.GetRawText();
        return text.AsSpan().ContainsAny(".eE")
            ? PropertyValue.From(JsonScalars.Double(number))
            : throw new FormatException(
                $"the integer {text} does not fit into 64 bits: use {{\"float64\":{text}}} or {{\"text\":\"{text}\"}}");
    }

    private static PropertyValue ReadNamedKind(JsonElement value)
    {
        JsonElement.ObjectEnumerator members = value.EnumerateObject();
        if (!members.MoveNext())
        {
            throw new FormatException("a value has no kind");
        }

        string kind = members.Current.Name;
        JsonElement content = members.Current.Value;
        if (members.MoveNext())
        {
            throw new FormatException("a value has two kinds");
        }

        return kind switch
        {
            "text" => PropertyValue.From(JsonScalars.Text(content)),
            "int64" => PropertyValue.From(JsonScalars.Integer(content)),
            "float64" => PropertyValue.From(JsonScalars.Double(content)),
            "boolean" => PropertyValue.From(JsonScalars.Boolean(content)),
            "bytes" => PropertyValue.FromBytes(JsonScalars.Bytes(content)),
            "timestamp" => PropertyValue.From(JsonScalars.Time(content)),
            "vector" => PropertyValue.FromVector(Array(content, JsonScalars.Single)),
            "texts" => PropertyValue.FromArray(Array(content, JsonScalars.Text)),
            "int64s" => PropertyValue.FromArray(Array(content, JsonScalars.Integer)),
            "float64s" => PropertyValue.FromArray(Array(content, JsonScalars.Double)),
            "booleans" => PropertyValue.FromArray(Array(content, JsonScalars.Boolean)),
            _ => throw new FormatException(
                $"there is no kind '{kind}'; the kinds are text, int64, float64, boolean, bytes, timestamp, vector, "
                + "texts, int64s, float64s and booleans"),
        };
    }

    private static T[] Array<T>(JsonElement array, Func<JsonElement, T> read) => array.ValueKind == JsonValueKind.Array
        ? [.. array.EnumerateArray().Select(read)]
        : throw new FormatException("a value of this kind is an array");
}
