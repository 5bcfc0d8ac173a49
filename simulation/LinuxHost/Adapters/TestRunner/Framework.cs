using System.Reflection;
using System.Runtime.Loader;

namespace SimGraph.TestRunner;

/// <summary>A supported test framework.</summary>
/// <param name="Name">Its name in messages.</param>
/// <param name="Library">The assembly that identifies it.</param>
/// <param name="Oldest">The oldest supported version. Older ones are tried too.</param>
/// <param name="Create">Creates its engine.</param>
/// <param name="Serial">Its run settings that switch parallel execution off.</param>
internal sealed record Framework(
    string Name, string Library, Version Oldest, Func<Assembly, Session, ITestEngine> Create, params string[] Serial)
{
    // The assemblies of MSTest 1 and 2 have the version of Visual Studio 2015.
    private const int VisualStudio = 14;

    /// <summary>Says that the version beside a test assembly is too old; null if it is not.</summary>
    public string? AgeProblem(Assembly tests)
    {
        Assembly library = AssemblyLoadContext.GetLoadContext(tests)!.LoadFromAssemblyName(new AssemblyName(Library));
        if (!Version.TryParse(library.GetCustomAttribute<AssemblyFileVersionAttribute>()?.Version, out Version? version))
        {
            return null;
        }

        string? old = (Name, version.Major) is ("MSTest", VisualStudio) ? "before 3.0" : version < Oldest ? version.ToString(2) : null;
        return old is null ? null : $"{Name} {old} is too old: the oldest supported version is {Oldest}";
    }
}
