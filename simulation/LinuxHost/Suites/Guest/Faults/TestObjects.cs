using System.Reflection;
using SimGraph.Hosting.Guest.Runtime.Processes;
using SimGraph.Rules.Hooks;

namespace SimGraph.Hosting.Suites.Guest.Faults;

/// <summary>The data of tests, fakes and mocks. They give all requests the same object, where production may give each its own.</summary>
internal sealed class TestObjects(OwnCode own, IReadOnlyList<object> created)
{
    private const int RootsMax = 1_000;
    private const int ObjectsMax = 20_000;

    private readonly List<object> _roots = [];

    public void Add(object root)
    {
        if (_roots.Count < RootsMax && !_roots.Exists(known => known == root))
        {
            _roots.Add(root);
        }
    }

    /// <summary>Call it outside the simulation.</summary>
    public bool Contains(object wanted)
    {
        var seen = new HashSet<object>(_roots.Concat(created), ReferenceEqualityComparer.Instance);
        var pending = new Queue<object>(_roots.Concat(created));
        while (seen.Count < ObjectsMax && pending.TryDequeue(out object? next))
        {
            foreach (object part in PartsOf(next).OfType<object>().Where(seen.Add))
            {
                pending.Enqueue(part);
            }
        }

        return seen.Contains(wanted);
    }

    private List<object?> PartsOf(object owner)
    {
        if (owner is Array array)
        {
            return array.GetType().GetElementType() is { IsPrimitive: false, IsPointer: false }
                ? [.. array.Cast<object?>().Take(ObjectsMax)] : [];
        }

        List<object?> parts = [];
        for (Type? type = owner.GetType(); type is not null && IsData(type); type = type.BaseType)
        {
            FieldInfo[] fields = type.GetFields(Members.OfInstance | BindingFlags.DeclaredOnly);
            parts.AddRange(fields.Where(static field => !field.FieldType.IsPrimitive).Select(field => field.GetValue(owner)));
        }

        return parts;
    }

    // Other objects of libraries lead to the service provider, and so to everything.
    private bool IsData(Type type) => own.Contains(type) || type.IsValueType || type.Name == typeof(Task<>).Name
        || type.FullName == "System.Net.Http.HttpClient"
        || type.Namespace?.Split('.') is ["System", "Collections" or "Linq", ..];
}
