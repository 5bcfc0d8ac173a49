using System.Text.Json.Serialization;

namespace SimGraph.Hosting.Suites.Model;

/// <summary>A test method of an assembly, with all rows of its data.</summary>
/// <param name="Class">The full name of the class that the framework instantiates.</param>
/// <param name="Method">The name of the method.</param>
internal sealed record TestMethod(string Class, string Method)
{
    /// <summary>What the framework's engine needs in order to run this method without discovering the others.</summary>
    public string Key { get; init; } = string.Empty;

    /// <summary>The framework may run tests of different groups at the same time. Null if this test never runs beside another.</summary>
    public string? ParallelGroup { get; init; }

    /// <summary>Whether the author has fixed the order of the tests in this class.</summary>
    public bool IsOrdered { get; init; }

    /// <summary>What filters can select, encoded by <see cref="TestTraits"/>. A run does not need it.</summary>
    [JsonIgnore]
    public string? Traits { get; init; }

    public string Name => $"{Class}.{Method}";
}
