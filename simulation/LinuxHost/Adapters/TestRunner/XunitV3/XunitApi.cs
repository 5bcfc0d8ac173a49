using System.Reflection;

namespace SimGraph.TestRunner.XunitV3;

/// <summary>Reaches the members of xunit v3 that are not public, or that have gained optional parameters in later versions.</summary>
internal static class XunitApi
{
    private const BindingFlags Any = BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic;

    public static MethodInfo Method(object target, string name) => target.GetType().GetMethod(name, Any)!;

    public static object? Get(object target, string property) => TypesOf(target)
        .Select(type => type.GetProperty(property, Any | BindingFlags.DeclaredOnly)).FirstOrDefault(static found => found is not null)
        ?.GetValue(target);

    /// <summary>Passes default values for the remaining parameters.</summary>
    public static object? Call(MethodInfo method, object? target, params object?[] arguments)
    {
        Array.Resize(ref arguments, method.GetParameters().Length);
        return method.Invoke(target, BindingFlags.DoNotWrapExceptions, binder: null, arguments, culture: null);
    }

    public static Task CallAsync(MethodInfo method, object target, params object?[] arguments) => Call(method, target, arguments) switch
    {
        ValueTask task => task.AsTask(),
        ValueTask<bool> task => task.AsTask(),
        _ => throw new NotSupportedException($"{method.Name} of this version of xunit returns {method.ReturnType}"),
    };

    /// <summary>Changes the value of each field of the type <see cref="Lazy{T}"/>.</summary>
    public static void Replace<T>(object target, Func<T, T> change)
    {
        foreach (FieldInfo field in TypesOf(target).SelectMany(static type => type.GetFields(Any | BindingFlags.DeclaredOnly)))
        {
            if (field.FieldType == typeof(Lazy<T>) && field.GetValue(target) is Lazy<T> original)
            {
                field.SetValue(target, new Lazy<T>(() => change(original.Value)));
            }
        }
    }

    private static IEnumerable<Type> TypesOf(object target)
    {
        for (Type? type = target.GetType(); type is not null; type = type.BaseType)
        {
            yield return type;
        }
    }
}
