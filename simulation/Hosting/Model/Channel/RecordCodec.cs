using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Hosting.Model.Channel;

/// <summary>
/// Encodes records field by field, as one line, for another process of the same build. System.Text.Json would have to compile hundreds of
/// methods in every run.
/// </summary>
internal static class RecordCodec
{
    public static string Encode(object record) => Convert.ToHexString(ToBytes(record));

    /// <summary>Returns a copy in which each text is replaced.</summary>
    public static T WithTexts<T>(T record, Func<string, string> replace)
        where T : notnull => ReadFrom<T>(new MemoryStream(ToBytes(record, replace)));

    public static byte[] ToBytes(object record, Func<string, string>? replace = null)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        Write(writer, record.GetType(), record, replace);
        return bytes.ToArray();
    }

    public static T Decode<T>(ReadOnlySpan<char> line) => ReadFrom<T>(new MemoryStream(Convert.FromHexString(line)));

    public static T ReadFrom<T>(Stream bytes)
    {
        using var reader = new BinaryReader(bytes);
        return (T)Read(reader, typeof(T))!;
    }

    private static void Write(BinaryWriter writer, Type type, object? value, Func<string, string>? replace)
    {
        writer.Write(value is not null);
        switch (value)
        {
            case null:
                break;
            case string text when replace is not null:
                writer.Write(replace(text));
                break;
            case IConvertible scalar:
                writer.Write(scalar.ToString(CultureInfo.InvariantCulture));
                break;
            case IDictionary map:
                WriteItems(writer, type.GenericTypeArguments[0], map.Keys, replace);
                WriteItems(writer, type.GenericTypeArguments[1], map.Values, replace);
                break;
            case ICollection items:
                WriteItems(writer, type.GenericTypeArguments[0], items, replace);
                break;
            default:
                foreach (FieldInfo field in FieldsOf(Nullable.GetUnderlyingType(type) ?? type))
                {
                    Write(writer, field.FieldType, field.GetValue(value), replace);
                }

                break;
        }
    }

    private static void WriteItems(BinaryWriter writer, Type type, ICollection items, Func<string, string>? replace)
    {
        writer.Write(items.Count);
        foreach (object? item in items)
        {
            Write(writer, type, item, replace);
        }
    }

    private static object? Read(BinaryReader reader, Type type)
    {
        if (!reader.ReadBoolean())
        {
            return null;
        }

        type = Nullable.GetUnderlyingType(type) ?? type;
        if (type.IsAssignableTo(typeof(IConvertible)))
        {
            string text = reader.ReadString();
            return type.IsEnum ? Enum.Parse(type, text) : Convert.ChangeType(text, type, CultureInfo.InvariantCulture);
        }

        if (type.IsAssignableTo(typeof(IEnumerable)))
        {
            return type.GenericTypeArguments is [Type item] ? ReadItems(reader, item) : ReadMap(reader, type.GenericTypeArguments);
        }

        object record = RuntimeHelpers.GetUninitializedObject(type);
        foreach (FieldInfo field in FieldsOf(type))
        {
            field.SetValue(record, Read(reader, field.FieldType));
        }

        return record;
    }

    private static Array ReadItems(BinaryReader reader, Type type)
    {
        var items = Array.CreateInstance(type, reader.ReadInt32());
        for (int i = 0; i < items.Length; i++)
        {
            items.SetValue(Read(reader, type), i);
        }

        return items;
    }

    private static IDictionary ReadMap(BinaryReader reader, Type[] types)
    {
        var map = (IDictionary)Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(types))!;
        Array keys = ReadItems(reader, types[0]);
        Array values = ReadItems(reader, types[1]);
        for (int i = 0; i < keys.Length; i++)
        {
            map.Add(keys.GetValue(i)!, values.GetValue(i));
        }

        return map;
    }

    private static FieldInfo[] FieldsOf(Type type)
    {
        FieldInfo[] fields = type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic);
        Array.Sort(fields, static (first, second) => string.CompareOrdinal(first.Name, second.Name));
        return fields;
    }
}
