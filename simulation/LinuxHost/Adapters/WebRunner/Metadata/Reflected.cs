using System.Reflection;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Reads members by their names, because the application's types and packages are unknown at compile time.</summary>
internal static class Reflected
{
    private const BindingFlags OfInstance = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    public static MemberInfo? MemberOf(Type type, string name) =>
        type.GetMember(name, MemberTypes.Property | MemberTypes.Field, OfInstance).FirstOrDefault();

    /// <summary>Returns null if there is no such property or field.</summary>
    public static object? Read(object? owner, string name) => (owner is null ? null : MemberOf(owner.GetType(), name)) switch
    {
        PropertyInfo { CanRead: true } property => property.GetValue(owner),
        FieldInfo variable => variable.GetValue(owner),
        _ => null,
    };

    public static IEnumerable<object> ItemsOf(object? owner, string name) => Read(owner, name) as IEnumerable<object> ?? [];
}
