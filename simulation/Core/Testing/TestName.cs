using System.Reflection;
using SimGraph.Simulation.Testing.Discovery;

namespace SimGraph.Simulation.Testing;

/// <summary>A test, as the filter of a test runner selects it.</summary>
/// <param name="Method">The name of its method.</param>
/// <param name="Class">The full name of the class that runs it; null if that is unknown.</param>
internal sealed record TestName(string Method, string? Class = null)
{
    /// <summary>The other tests whose full names contain this one's; null if the runner's name for it is exactly its full name.</summary>
    private IEnumerable<string>? LongerNames { get; init; }

    /// <summary>The value of <c>dotnet test --filter</c>.</summary>
    public string Filter => Class is null ? $"FullyQualifiedName~{Method}"
        : LongerNames is null ? $"FullyQualifiedName={XunitPattern}"
        : string.Join('&', LongerNames.Select(static name => $"FullyQualifiedName!~{name}").Prepend($"FullyQualifiedName~{XunitPattern}"));

    public string XunitPattern => $"{Class ?? "*"}.{Method}";

    /// <summary>Returns the test on the stack. The direct caller may be a method that several tests share.</summary>
    /// <param name="caller">The name to use if no test is on the stack.</param>
    public static TestName OfCaller(string caller)
    {
        if (TestMethod.OnStack() is not { } test)
        {
            return new TestName(caller);
        }

        // NUnit appends the arguments to a name, and its adapter cannot parse a filter with the opening bracket alone.
        var name = new TestName(test.Name, ClassOf(test)?.FullName);
        bool isNUnit = test.CustomAttributes.Any(static one => one.AttributeType.Namespace == "NUnit.Framework");
        IEnumerable<string> longer = TestMethod.In(test.Module.Assembly)
            .Select(static other => $"{other.Class.FullName}.{other.Method.Name}")
            .Where(other => other != name.XunitPattern && other.Contains(name.XunitPattern, StringComparison.Ordinal)).Distinct();
        return isNUnit && test.GetParameters().Length > 0 ? name with { LongerNames = longer } : name;
    }

    public override string ToString() => Method;

    // A stack does not show which of several derived classes runs an inherited test.
    private static Type? ClassOf(MethodInfo test) => TestMethod.TypesOf(test.Module.Assembly)
        .Where(type => type.IsAssignableTo(test.DeclaringType) && (!type.IsAbstract || type.IsSealed) && !type.IsGenericType)
        .ToArray() is [var only] ? only : null;
}
