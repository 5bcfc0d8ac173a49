using System.Collections;
using System.Globalization;
using System.Reflection;
using System.Text.Json.Nodes;
using SimGraph.Rules.Coverage;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>Copies and describes the data objects of a program by their fields, without executing its code or hashing them.</summary>
/// <param name="noteGap">Is called for a graph that is too large or too deep.</param>
internal sealed class ObjectGraph(Action<CoverageGap> noteGap)
{
    private readonly List<(object Original, object Copy)> _seen = [];

    /// <summary>Services, delegates and the objects of the framework, except its collections, are shared with the original.</summary>
    public static object?[] Copy(object?[] values, Action<CoverageGap> noteGap) =>
        (object?[])new ObjectGraph(noteGap).Copy(values, depth: 0)!;

    /// <summary>Returns JSON, or the plain text of a simple value.</summary>
    public static string? TextOf(object? value, Action<CoverageGap> noteGap) => new ObjectGraph(noteGap).Describe(value, depth: 0) switch
    {
        JsonValue simple => simple.ToString(),
        var document => document?.ToJsonString(),
    };

    private static bool IsOfCore(Type type) => type.Assembly == typeof(object).Assembly;

    private static bool IsData(object value) => value switch
    {
        Array { Rank: 1 } or MemoryStream => true,
        Array or Delegate or Enum or IDisposable or IAsyncDisposable or IServiceProvider or Exception => false,
        _ => value.GetType() is var type && (type.Namespace?.Split('.')[0] is not ("System" or "Microsoft")
            || type.Namespace is "System.Collections.Generic" or "System.Collections.ObjectModel"
            || value is System.Runtime.CompilerServices.ITuple),
    };

    // The results of ASP.NET Core and Identity have the outcome in their fields.
    private static bool IsOpaque(object value) => !IsData(value)
        && (value is IDisposable or Delegate || value.GetType().Namespace?.Split('.') is not ["Microsoft", "AspNetCore", ..]);

    // Programs compare the static instances of a class by their identity.
    private static bool IsConstant(Type type) => !type.IsValueType
        && type.GetFields(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic).Any(one => one.FieldType == type);

    private static IEnumerable<FieldInfo> FieldsOf(Type? type) => type is null ? []
        : FieldsOf(type.BaseType).Concat(type.GetFields(Members.OfInstance | BindingFlags.DeclaredOnly)
            .Where(static one => !one.FieldType.IsPointer).OrderBy(static one => one.MetadataToken));

    private static object ShallowCopy(object value) => typeof(object).GetMethod(nameof(MemberwiseClone), Members.OfInstance)!
        .CreateDelegate<Func<object, object>>()(value);

    private bool HasRoom(int depth) =>
        CheckLimits.GraphObjects.Allows(_seen.Count + 1, noteGap) && CheckLimits.GraphDepth.Allows(depth + 1, noteGap);

    private object? Copy(object? value, int depth)
    {
        if (value is null || !IsData(value) || IsConstant(value.GetType()) || !HasRoom(depth))
        {
            return value;
        }

        if (_seen.Find(known => known.Original == value).Copy is { } earlier)
        {
            return earlier;
        }

        object copy = ShallowCopy(value);
        _seen.Add((value, copy));
        if (copy is Array array && !array.GetType().GetElementType()!.IsPrimitive)
        {
            for (int i = 0; i < array.Length; i++)
            {
                array.SetValue(Copy(array.GetValue(i), depth + 1), i);
            }
        }

        foreach (FieldInfo member in FieldsOf(copy.GetType()))
        {
            member.SetValue(copy, Copy(member.GetValue(copy), depth + 1));
        }

        return copy;
    }

    private JsonNode? Describe(object? value, int depth) => value switch
    {
        null => null,
        bool flag => flag,
        string text => text,
        byte[] bytes => Convert.ToBase64String(bytes),
        Enum label => label.ToString(),
        DateTime or DateTimeOffset or DateOnly => ((IFormattable)value).ToString("O", CultureInfo.InvariantCulture),
        int or long or short or decimal => Convert.ToDecimal(value, CultureInfo.InvariantCulture),
        IFormattable simple when IsOfCore(value.GetType()) => simple.ToString(format: null, CultureInfo.InvariantCulture),
        _ when IsOpaque(value) || _seen.Exists(known => known.Original == value) || !HasRoom(depth) => value.GetType().Name,
        _ => DescribeMembers(value, depth),
    };

    private JsonNode DescribeMembers(object value, int depth)
    {
        _seen.Add((value, value));
        if (value is IEnumerable elements && (value is Array || value.GetType().Name is "List`1" or "HashSet`1" or "Dictionary`2"))
        {
            IEnumerable<object?> first =
                elements.Cast<object?>().TakeWhile((_, index) => CheckLimits.GraphObjects.Allows(index + 1, noteGap));
            return new JsonArray([.. first.Select(element => Describe(element, depth + 1))]);
        }

        var members = new JsonObject { ["$type"] = value.GetType().Name };
        foreach (FieldInfo member in FieldsOf(value.GetType()))
        {
            members[member.Name.TrimStart('<', '_').Split('>')[0]] = Describe(member.GetValue(value), depth + 1);
        }

        return members;
    }
}
