using System.Collections;
using System.Reflection;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Suites.Guest.Session.Observations;

/// <summary>Decides whether a test may have changed an object. It calls no code of the program, and answers yes when in doubt.</summary>
internal sealed class ObjectSnapshot
{
    private const int DepthMax = 3;
    private const int ElementsMax = 256;

    // Their fields are caches, or they are not changed after their first use.
    private static readonly string[] ImmutableNamespaces =
    [
        "System.Collections.Frozen", "System.Collections.Immutable", "System.Buffers", "System.Globalization", "System.Linq.Expressions",
        "System.Reflection", "System.Text.Json", "System.Text.RegularExpressions",
    ];

    private readonly List<Func<bool>> _changes = [];
    private readonly bool _isUnknown;

    public ObjectSnapshot(object value) => _isUnknown = !TryWatch(value, 0);

    public bool MayHaveChanged() => _isUnknown || _changes.Exists(static hasChanged => hasChanged());

    private static bool IsImmutable(object value, Type type) =>
        type.IsPrimitive || type.IsEnum || ImmutableNamespaces.Contains(type.Namespace)
        || value is string or decimal or Delegate or MemberInfo or Uri or Version or TimeZoneInfo or System.Text.Encoding or StringComparer
            or Task { IsCompleted: true };

    private static bool AreSame(object? first, object? second) => ReferenceEquals(first, second)
        || (first?.GetType() is { IsValueType: true } type && type == second?.GetType() && (type.IsPrimitive ? first.Equals(second)
            : Array.TrueForAll(type.GetFields(Members.OfInstance), field => AreSame(field.GetValue(first), field.GetValue(second)))));

    private static int? VersionOf(object collection) =>
        (Members.Read(collection, "_version") ?? Members.Read(collection, "version")) as int?;

    private static object?[] ElementsOf(IEnumerable items) => [.. items.Cast<object?>().Take(ElementsMax + 1)];

    private bool TryWatch(object? value, int depth)
    {
        if (value?.GetType() is not { } type || IsImmutable(value, type))
        {
            return true;
        }

        if (depth == DepthMax)
        {
            return false;
        }

        if (value is Array array)
        {
            return type.GetElementType() is { IsPointer: false, IsFunctionPointer: false } && TryWatchElements(array, depth);
        }

        if (type.Namespace == "System.Collections.Generic" && value is IEnumerable items && VersionOf(value) is { } version)
        {
            // The version also shows a change that has been undone.
            _changes.Add(() => VersionOf(value) != version);
            return TryWatchElements(items, depth);
        }

        return TryWatchFields(value, type, depth);
    }

    private bool TryWatchElements(IEnumerable items, int depth)
    {
        object?[] before = ElementsOf(items);
        _changes.Add(() => ElementsOf(items) is var now && (now.Length != before.Length || now.Zip(before, AreSame).Contains(false)));
        return before.Length <= ElementsMax && Array.TrueForAll(before, element => TryWatch(element, depth + 1));
    }

    // A writable field may have been changed and restored, which matters to a test that runs at the same time.
    private bool TryWatchFields(object value, Type type, int depth)
    {
        for (Type? declaring = type; declaring is not null; declaring = declaring.BaseType)
        {
            if (!Array.TrueForAll(
                declaring.GetFields(Members.OfInstance | BindingFlags.DeclaredOnly),
                field => (field.IsInitOnly || type.IsValueType) && TryWatch(field.GetValue(value), type.IsValueType ? depth : depth + 1)))
            {
                return false;
            }
        }

        return true;
    }
}
