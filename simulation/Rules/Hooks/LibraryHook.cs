// SimGraph references none of the libraries that it observes, so it reaches their members by name, and a new version can remove one.
// Such a member is therefore declared together with what is not checked without it. For example:
//
//     static readonly LibraryHook Mocks = new("Castle.Core", HookScope.Tests, "the calls of mocks");
//     public static readonly LibraryHook Proceed = Mocks.In("Castle.DynamicProxy.AbstractInvocation").Rewritten("Proceed");
//
// The code that needs the member takes its name from the declaration, and HookGaps compares the declaration with each loaded assembly.
//
// A member that keeps its name and changes its meaning is not noticed in this way, so the nightly job also runs tests with old and new
// versions of the libraries.

namespace SimGraph.Rules.Hooks;

/// <summary>A type, a member or a string of a library that SimGraph uses by its name.</summary>
/// <param name="Assembly">The simple name of the assembly that must have it.</param>
/// <param name="Scope">Where it is used.</param>
/// <param name="Loss">What is not checked without it, as a continuation of "Not checked:".</param>
internal sealed record LibraryHook(string Assembly, HookScope Scope, string Loss)
{
    public HookKind Kind { get; private init; }

    /// <summary>The full names that versions give its type, with a slash before a nested type. One of them must fit.</summary>
    public IReadOnlyList<string> Types { get; private init; } = [];

    /// <summary>The names that versions give the member, of which one must exist. Without names, any member fits.</summary>
    public IReadOnlyList<string> Names { get; private init; } = [];

    /// <summary>The type that a field must have, such as <c>UInt32</c> or <c>Lazy`1&lt;ITestCaseOrderer&gt;</c>; null for any.</summary>
    public string? FieldType { get; init; }

    /// <summary>The name of the class from which the type must derive directly; null for any.</summary>
    public string? BaseType { get; init; }

    /// <summary>The numbers of parameters that a method may have.</summary>
    public (int Min, int Max) Parameters { get; init; } = (0, int.MaxValue);

    /// <summary>Whether a rewritten method is static.</summary>
    public bool IsStatic { get; init; }

    /// <summary>The first version that needs the hook. An earlier one lacks the whole feature, so nothing is lost.</summary>
    public Version? Since { get; init; }

    /// <summary>The assembly that a program must load for the hook to matter, if that is not <see cref="Assembly"/>.</summary>
    public string? Trigger { get; init; }

    /// <summary>Other assemblies of the same package, to which some versions have moved it.</summary>
    public IReadOnlyList<string> MovedTo { get; init; } = [];

    public string Type => Types[0];

    public string Namespace => Type[..Type.LastIndexOf('.')];

    /// <summary>The name of its type without the namespace.</summary>
    public string ShortType => Type[(Type.LastIndexOf('.') + 1)..];

    public string Name => Names[0];

    /// <summary>Its name in a report, such as <c>AbstractInvocation.Proceed</c>.</summary>
    public string Title => Kind switch
    {
        HookKind.Type => ShortType,
        HookKind.Text => $"the string \"{Name}\"",
        _ when Names is [] => $"a field of the type {FieldType} in {ShortType}",
        _ => $"{ShortType}.{Name}",
    };

    public LibraryHook In(params string[] types) => this with { Types = types };

    public LibraryHook Rewritten(params string[] names) => this with { Kind = HookKind.Rewritten, Names = names };

    public LibraryHook Frame(string name) => this with { Kind = HookKind.Frame, Names = [name] };

    /// <summary>A method without parameters.</summary>
    public LibraryHook Called(params string[] names) => this with { Kind = HookKind.Called, Names = names, Parameters = (0, 0) };

    public LibraryHook CalledWithArguments(string name) => this with { Kind = HookKind.Called, Names = [name] };

    public LibraryHook Value(params string[] names) => this with { Kind = HookKind.Value, Names = names };

    /// <summary>Several fields or properties, all of which must exist.</summary>
    public LibraryHook[] Values(params string[] names) => Array.ConvertAll(names, name => Value(name));

    public LibraryHook Text(params string[] texts) => this with { Kind = HookKind.Text, Names = texts };

    public override string ToString() => $"{Assembly}: {Title}";

    /// <summary>Whether a method has one of the <see cref="Names"/>, also as the explicit implementation of an interface.</summary>
    public bool IsNameOf(string method) => Names.Contains(method[(method.LastIndexOf('.') + 1)..]) || Names.Contains(method);

    /// <summary>Whether a name that the compiler has generated, such as that of a state machine, belongs to this method.</summary>
    public bool IsPartOf(string generated) =>
        generated.Contains($"<{Name}>", StringComparison.Ordinal) || generated.Contains($">g__{Name}|", StringComparison.Ordinal);
}
