using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Runtime.CompilerServices;

namespace SimGraph.Hosting.Model.Channel;

/// <summary>
/// Encodes records field by field, as one line, for another process of the same build. System.Text.Json would have to compile hundreds of
/// methods in every run. A value whose declared type is not sealed also carries the name of its actual type.
/// </summary>
internal static class RecordCodec
{
    // The flag of [NonSerialized], which marks a cache. Its name in the framework is obsolete, and reading attributes is slow.
    private const FieldAttributes NotSerialized = (FieldAttributes)0x80;

    public static string Encode(object record) => Convert.ToHexString(ToBytes(record));

    /// <summary>Returns a deep copy of a record that can be encoded.</summary>
    /// <param name="record">The original.</param>
    /// <param name="substitute">Returns the replacement for a value at any depth, or null to continue with the parts of that value.</param>
    public static T Copy<T>(T record, Func<object, object?> substitute)
        where T : notnull => (T)CopyParts(typeof(T), record, substitute);

    public static byte[] ToBytes(object record)
    {
        using var bytes = new MemoryStream();
        using var writer = new BinaryWriter(bytes);
        Write(writer, record.GetType(), record);
        return bytes.ToArray();
    }

    public static T Decode<T>(ReadOnlySpan<char> line) => ReadFrom<T>(new MemoryStream(Convert.FromHexString(line)));

    public static T ReadFrom<T>(Stream bytes)
    {
        using var reader = new BinaryReader(bytes);
        return (T)Read(reader, typeof(T))!;
    }

    private static void Write(BinaryWriter writer, Type type, object? value)
    {
        writer.Write(value is not null);
        switch (value)
        {
            case null:
                break;
            case IConvertible scalar:
                writer.Write(scalar.ToString(CultureInfo.InvariantCulture));
                break;
            case IDictionary map:
                WriteItems(writer, type.GenericTypeArguments[0], map.Keys);
                WriteItems(writer, type.GenericTypeArguments[1], map.Values);
                break;
            case ICollection items:
                WriteItems(writer, type.GenericTypeArguments[0], items);
                break;
            default:
                if (!type.IsSealed)
                {
                    type = value.GetType();
                    writer.Write(type.AssemblyQualifiedName!);
                }

                foreach (FieldInfo field in FieldsOf(Nullable.GetUnderlyingType(type) ?? type))
                {
                    Write(writer, field.FieldType, field.GetValue(value));
                }

                break;
        }
    }

    private static void WriteItems(BinaryWriter writer, Type type, ICollection items)
    {
        writer.Write(items.Count);
        foreach (object? item in items)
        {
            Write(writer, type, item);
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

        type = type.IsSealed ? type : Type.GetType(reader.ReadString(), throwOnError: true)!;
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

    private static IDictionary ReadMap(BinaryReader reader, Type[] types) =>
        MapOf(types, ReadItems(reader, types[0]), ReadItems(reader, types[1]));

    private static IDictionary MapOf(Type[] types, Array keys, Array values)
    {
        var map = (IDictionary)Activator.CreateInstance(typeof(Dictionary<,>).MakeGenericType(types))!;
        for (int i = 0; i < keys.Length; i++)
        {
            map[keys.GetValue(i)!] = values.GetValue(i);
        }

        return map;
    }

    private static object CopyParts(Type type, object value, Func<object, object?> substitute)
    {
        switch (value)
        {
            case IConvertible:
                return value;
            case IDictionary map:
                Type[] types = type.GenericTypeArguments;
                return MapOf(types, CopyItems(types[0], map.Keys), CopyItems(types[1], map.Values));
            case ICollection items:
                return CopyItems(type.GenericTypeArguments[0], items);
            default:
                object record = RuntimeHelpers.GetUninitializedObject(value.GetType());
                Array.ForEach(FieldsOf(value.GetType()), field => field.SetValue(record, CopyOf(field.FieldType, field.GetValue(value))));
                return record;
        }

        object? CopyOf(Type declared, object? part) => part is null ? null : substitute(part) ?? CopyParts(declared, part, substitute);

        Array CopyItems(Type declared, ICollection items)
        {
            var copies = Array.CreateInstance(declared, items.Count);
            int index = 0;
            foreach (object? item in items)
            {
                copies.SetValue(CopyOf(declared, item), index++);
            }

            return copies;
        }
    }

    private static FieldInfo[] FieldsOf(Type type)
    {
        FieldInfo[] fields =
            type.GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly);
        fields = Array.FindAll(fields, static field => (field.Attributes & NotSerialized) == 0);
        Array.Sort(fields, static (first, second) => string.CompareOrdinal(first.Name, second.Name));
        return type.BaseType is { } parent && parent != typeof(object) ? [.. FieldsOf(parent), .. fields] : fields;
    }
}
