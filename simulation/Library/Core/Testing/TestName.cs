using System.Reflection;
using System.Text.RegularExpressions;
using SimGraph.Simulation.Testing.Discovery;
using SimGraph.Simulation.Trace.Messages;

namespace SimGraph.Simulation.Testing;

/// <summary>A test, as the filter of a test runner selects it.</summary>
/// <param name="Method">The name of its method.</param>
/// <param name="Class">The full name of the class that runs it; null if that is unknown.</param>
internal sealed partial record TestName(string Method, string? Class = null)
{
    /// <summary>Null unless it is a row that the <see cref="Filter"/> cannot select.</summary>
    public TestRow? Row { get; private init; }

    /// <summary>The project file; null if it is not above the assembly.</summary>
    public string? Project => Tests is null ? null : ProjectOf(Tests);

    /// <summary>Whether xunit runs it only with a further option.</summary>
    public bool IsExplicit { get; init; }

    /// <summary>The seed of NUnit's random arguments; null if the test has none.</summary>
    public int? RandomSeed { get; init; }

    /// <summary>The filter of TUnit; null for other frameworks.</summary>
    public string? TreeNode { get; init; }

    /// <summary>The value of <c>dotnet test --filter</c>.</summary>
    public string Filter
    {
        get => field ?? (Class is null ? $"FullyQualifiedName~{Method}" : $"FullyQualifiedName={XunitPattern}");
        private init;
    }

    public string XunitPattern => $"{Class ?? "*"}.{Method}";

    private Assembly? Tests { get; init; }

    [GeneratedRegex(@"[\w.+-]+")]
    private static partial Regex Word { get; }

    /// <summary>Returns the running test, or skips an unselected row. The caller may be a method that several tests share.</summary>
    /// <param name="caller">The name to use if the test is unknown.</param>
    public static TestName OfCaller(string caller)
    {
        FalseSuccess.NoteTest();

        // After an await in a shared method, only the framework knows the test.
        object? xunit = Read("Xunit.TestContext, xunit.v3.core", "Current", "TestMethod");
        object? nunit = Read("NUnit.Framework.TestContext, nunit.framework", "CurrentContext", "Test");
        object? tunit = Read("TUnit.Core.TestContext, TUnit.Core", "Current", "Metadata", "TestDetails");
        Type? type = (Read(xunit, "TestClass", "Class") ?? Read(tunit, "ClassType")) as Type;
        MethodInfo? ofTUnit = type?.GetMethods().FirstOrDefault(one => one.Name == Read(tunit, "MethodName") as string);
        if ((FoundTest.OnStack() ?? Read(xunit, "Method") ?? Read(nunit, "Method", "MethodInfo") ?? ofTUnit) is not MethodInfo test
            || !FoundTest.IsTest(test))
        {
            return new TestName(caller);
        }

        type ??= ClassOf(test);
        bool Uses(string framework) => test.CustomAttributes.Any(one => one.AttributeType.Namespace == framework);
        var name = new TestName(test.Name, type is { IsGenericType: false } ? type.FullName : null)
        {
            Tests = (type?.Module ?? test.Module).Assembly,
            IsExplicit = xunit is not null && test.CustomAttributes.Any(static one => one.Named("Explicit") is true),
            TreeNode = Uses("TUnit.Core") ? $"/*/*/{(type is { IsNested: false } ? type.Name : "*")}/{test.Name}" : null,
            Row = TestRow.Of(new FoundTest(type ?? test.DeclaringType!, test)),
        };
        name.Row?.SkipUnless(Environment.GetEnvironmentVariable(TestRow.Variable));
        if (Read(nunit, "MethodName") as string != test.Name || Read(nunit, "FullName") is not string full)
        {
            return name;
        }

        // Random arguments, and so the name of the row, depend on a seed that NUnit draws anew for each build.
        bool isRandom = test.GetParameters().SelectMany(static one => one.CustomAttributes)
            .Any(static one => one.AttributeType.Name == "RandomAttribute");
        return name with
        {
            Filter = FilterOfNUnit(LocalSecrets.OfProcess.Hide(full), test),
            RandomSeed = isRandom ? Read("NUnit.Framework.Internal.Randomizer, nunit.framework", "InitialSeed") as int? : null,
        };
    }

    public override string ToString() => Method;

    // The name has the arguments of the fixture and of the row. Shells, MSBuild and the adapter each garble some of their characters, so
    // such a name is selected by its words, without the other tests that have them.
    internal static string FilterOfNUnit(string name, MethodInfo test)
    {
        if (Word.Replace(name, string.Empty).All(static sign => sign is '(' or ')'))
        {
            return $"FullyQualifiedName={name.Replace("(", @"\(", StringComparison.Ordinal).Replace(")", @"\)", StringComparison.Ordinal)}";
        }

        IEnumerable<string> longer = FoundTest.In(test.Module.Assembly).Select(static other => other.Method.Name)
            .Where(other => other != test.Name && other.StartsWith(test.Name, StringComparison.Ordinal));
        return string.Join('&', Word.Matches(name).Select(static word => $"FullyQualifiedName~{word}")
            .Concat(longer.Select(static other => $"FullyQualifiedName!~.{other}")).Distinct());
    }

    /// <summary>Follows properties from an object, or from the type with this name.</summary>
    internal static object? Read(object? start, params string[] properties) => properties.Aggregate(
        start is string type ? Type.GetType(type, throwOnError: false) : start,
        static (owner, name) => (owner as Type ?? owner?.GetType()) is not { } known ? null : known.GetInterfaces().Prepend(known)
            .SelectMany(static one => one.GetProperties()).FirstOrDefault(one => one.Name == name)?.GetValue(owner));

#pragma warning disable RS0030 // The project is on the real disk.
    private static string? ProjectOf(Assembly tests)
    {
        for (string? folder = Path.GetDirectoryName(tests.Location); Directory.Exists(folder); folder = Path.GetDirectoryName(folder))
        {
            if (Directory.GetFiles(folder, $"{tests.GetName().Name}.??proj", new EnumerationOptions()) is [var only])
            {
                return only;
            }
        }

        return null;
    }
#pragma warning restore RS0030

    // A stack does not show which of several derived classes runs an inherited test.
    private static Type? ClassOf(MethodInfo test) => FoundTest.TypesOf(test.Module.Assembly)
        .Where(type => type.IsAssignableTo(test.DeclaringType) && (!type.IsAbstract || type.IsSealed) && !type.IsGenericType)
        .ToArray() is [var only] ? only : null;
}
