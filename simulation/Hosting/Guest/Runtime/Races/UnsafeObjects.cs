using System.Collections;
using System.Reflection;
using System.Text;
using SimGraph.Hosting.Model.Hooks;
using SimGraph.Hosting.Model.Programs;
using SimGraph.Hosting.Requests.Coverage;

namespace SimGraph.Hosting.Guest.Runtime.Races;

/// <summary>Recognizes the objects that are not thread-safe, also through views such as <c>Values</c> or a LINQ query.</summary>
/// <param name="unsimulated">Runs reflection, whose caches a program must not notice.</param>
/// <param name="noteGap">Is called for a collection that is wrapped in too many views.</param>
internal sealed class UnsafeObjects(Func<Func<object?>, object?> unsimulated, Action<CoverageGap> noteGap)
{
    private readonly Dictionary<nint, (bool IsUnsafe, FieldInfo? Source)> _types = [];

    public static bool IsDbContext(object? subject) => Members.Is(subject, DataHooks.Context.Type);

    /// <summary>Returns the object that a call on the subject uses; null if that may be thread-safe.</summary>
    public object? Behind(object? subject)
    {
        for (int views = 0; subject is not null && CheckLimits.CollectionViews.Allows(views, noteGap); views++)
        {
            nint type = subject.GetType().TypeHandle.Value;
            if (!_types.TryGetValue(type, out (bool IsUnsafe, FieldInfo? Source) known))
            {
                _types[type] = known = Classify(subject);
            }

            if (known.Source is null)
            {
                return known.IsUnsafe ? subject : null;
            }

            subject = Read(known.Source, subject);
        }

        return null;
    }

    // By the namespace of the exact type, because a subclass may synchronize itself, as those of Random.Shared and Console.Out do.
    private static bool IsUnsafe(object subject, Type type) => type.Namespace switch
    {
        "System.Collections.Generic" =>
            !type.IsNested && subject is not Array && !type.Name.StartsWith("Synchronized", StringComparison.Ordinal),
        "System" or "System.IO" or "System.Text" or "System.Collections" => !type.IsNested
            && subject is Random or StringBuilder or StringWriter or StreamWriter or BinaryWriter or MemoryStream or ArrayList,
        "System.Net.Http.Headers" => Members.Is(subject, "System.Net.Http.Headers.HttpHeaders"),
        "System.Security.Cryptography" => Members.Is(subject, "System.Security.Cryptography.HashAlgorithm"),
        _ => IsDbContext(subject),
    };

    private static FieldInfo? SourceOf(Type type)
    {
        Predicate<FieldInfo>? isSource = (type.Namespace, type.Name) switch
        {
            ("System.Collections.Generic", _) when type is { IsNested: true, IsValueType: false } => HasCollection,
            ("System.Collections.ObjectModel", _) => HasCollection,
            ("System.Net.Http", "HttpClient") or ("System.Net.Http.Headers", "HttpHeaderValueCollection`1") => HasCollection,
            ("System.Linq", _) => static field => field.Name.EndsWith("_source", StringComparison.Ordinal),
            (_, var name) when name == DataHooks.SetContext.ShortType =>
                static field => field.FieldType.Name == DataHooks.SetContext.FieldType,
            _ => null,
        };
        return isSource is null ? null
            : Array.FindAll(type.GetFields(Members.OfInstance), isSource).MinBy(static field => field.MetadataToken);
    }

    private static bool HasCollection(FieldInfo field) => field.FieldType.IsAssignableTo(typeof(IEnumerable));

    private (bool, FieldInfo?) Classify(object subject) =>
        (IsUnsafe(subject, subject.GetType()), (FieldInfo?)unsimulated(() => SourceOf(subject.GetType())));

    private object? Read(FieldInfo field, object view) => unsimulated(() => field.GetValue(view));
}
