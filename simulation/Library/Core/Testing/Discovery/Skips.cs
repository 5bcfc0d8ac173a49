using System.Reflection;

namespace SimGraph.Simulation.Testing.Discovery;

// A skip may be all that keeps a test from doing harm, so a condition that only its framework can evaluate counts as a skip. The
// attributes are created, as the frameworks do it, because a derived one often decides in its constructor.
/// <summary>Decides whether a test framework may leave something out of an ordinary run.</summary>
internal static class Skips
{
    /// <summary>Judges the method, its class, the classes around that, and the assembly; but not the rows.</summary>
    public static bool Cover(FoundTest test)
    {
        IEnumerable<object> markers = test.Method.GetCustomAttributes(inherit: true).Where(static one => !TestRows.IsSource(one.GetType()));
        for (Type? type = test.Class; type is not null; type = type.DeclaringType ?? type.BaseType)
        {
            markers = markers.Concat(type.GetCustomAttributes(inherit: true));
        }

        return IsUnlisted(test)
            || markers.Concat(test.Class.Assembly.GetCustomAttributes(inherit: false)).Any(marker => IsMarked(marker, test.Class));
    }

    /// <param name="marker">An attribute, or the object around a row.</param>
    /// <param name="tests">The class of the test.</param>
    public static bool IsMarked(object marker, Type tests) => marker.GetType() is var type && !Admits(marker, tests)
        && (type.Is("Ignore", "Explicit", "Skip", "IncludeExclude", "ConditionBase", "ConditionalFact", "ConditionalTheory")
            || type.GetProperties().Any(property => Says(property, marker))
            || (marker is Attribute && type.GetMethods().Any(IsOwnDecision)));

    // MSTest needs an attribute on the class, and TUnit needs one for inherited tests.
    private static bool IsUnlisted(FoundTest test)
    {
        bool Lacks(string name) => !test.Class.CustomAttributes.Any(one => one.Is(name));
        return test.Method.CustomAttributes.Any(one => one.Is("TestMethod") ? Lacks("TestClass")
            : one.AttributeType.FullName == "TUnit.Core.TestAttribute"
                && test.Method.DeclaringType != test.Class && Lacks("InheritsTests"));
    }

    // Whether the marker has a condition that lets the test run. The fixture of an assembly could have changed its answer.
    private static bool Admits(object marker, Type tests)
    {
        PropertyInfo? PropertyOf(string name) => Array.Find(marker.GetType().GetProperties(), one => one.Name == name);
        object? Own(string name) => PropertyOf(name) is { } property ? ValueOf(property, marker) : null;
        object? Condition(string name) => Own(name) is not string property ? null : (Own("SkipType") as Type ?? tests)
            .GetProperty(property, BindingFlags.Public | BindingFlags.Static | BindingFlags.FlattenHierarchy)?.GetValue(null);

        if (Own("Explicit") is true || tests.Assembly.CustomAttributes.Any(static one => one.Is("AssemblyFixture", "TestPipelineStartup")))
        {
            return false;
        }

        if (marker.GetType().FullName == "NUnit.Framework.PlatformAttribute")
        {
            Type? helper = marker.GetType().Assembly.GetType("NUnit.Framework.Internal.PlatformHelper");
            MethodInfo? isSupported = helper?.GetMethod("IsPlatformSupported", [marker.GetType()]);
            return isSupported?.Invoke(Activator.CreateInstance(helper!), [marker]) is true;
        }

        return marker.GetType().Is("ConditionBase") ? Own("IsConditionMet") is bool isMet && isMet == ($"{Own("Mode")}" == "Include")
            : Condition("SkipWhen") is false || Condition("SkipUnless") is true;
    }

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
