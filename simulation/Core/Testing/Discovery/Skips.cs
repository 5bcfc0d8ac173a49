using System.Reflection;

namespace SimGraph.Simulation.Testing.Discovery;

// A skip may be all that keeps a test from doing harm, and only its framework can evaluate a condition. So a doubt counts as a skip. The
// attributes are created, as the frameworks do it, because a derived one often decides in its constructor.
/// <summary>Decides whether a test framework may leave something out of an ordinary run.</summary>
internal static class Skips
{
    /// <summary>Judges the method, its class, the classes around that, and the assembly; but not the rows.</summary>
    public static bool Cover(TestMethod test)
    {
        IEnumerable<object> markers = test.Method.GetCustomAttributes(inherit: true).Where(static one => !TestRows.IsSource(one.GetType()));
        for (Type? type = test.Class; type is not null; type = type.DeclaringType ?? type.BaseType)
        {
            markers = markers.Concat(type.GetCustomAttributes(inherit: true));
        }

        return markers.Concat(test.Class.Assembly.GetCustomAttributes(inherit: false)).Any(IsMarked);
    }

    /// <param name="marker">An attribute, or the object around a row.</param>
    public static bool IsMarked(object marker) => marker.GetType() is var type
        && (type.Is("Ignore", "Explicit", "Skip", "IncludeExclude", "ConditionBase", "ConditionalFact", "ConditionalTheory")
            || type.GetProperties().Any(property => Says(property, marker))
            || (marker is Attribute && type.GetMethods().Any(IsOwnDecision)));

    private static bool Says(PropertyInfo property, object marker) => property.Name switch
    {
        "Skip" or "Ignore" or "IgnoreMessage" or "IncludePlatform" or "ExcludePlatform" => ValueOf(property, marker) is string,
        "Explicit" => ValueOf(property, marker) is true,
        "RunState" => $"{ValueOf(property, marker)}" != "Runnable",
        _ => false,
    };

    private static object? ValueOf(PropertyInfo property, object marker)
    {
        try
        {
            return property.CanRead ? property.GetValue(marker) : null;
        }
        catch (TargetInvocationException unset) when (unset.InnerException is InvalidOperationException)
        {
            // A row of xunit says so that it has no value.
            return null;
        }
    }

    // With these, an attribute of the user tells NUnit, MSTest or TUnit whether a test runs.
    private static bool IsOwnDecision(MethodInfo method) =>
        method.Name is "ApplyToTest" or "Execute" or "ExecuteAsync" or "OnTestRegistered"
        && method.Module.Assembly.GetName().Name!.Split('.')[0] is not ("nunit" or "Microsoft" or "MSTest" or "TUnit");
}
