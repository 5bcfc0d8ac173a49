namespace SimGraph.Hosting.Model.Programs;

/// <summary>Selects the methods of fakes and mocks that a report names.</summary>
internal static class Fakes
{
    /// <summary>A method that returns a value at once is a lookup. Of the framework's interfaces, only Identity's send anything.</summary>
    /// <param name="space">The namespace of the interface.</param>
    /// <param name="result">The name of the method's return type.</param>
    public static bool MayHideEffect(string? space, string result) => result.Split('`')[0] is "Void" or nameof(Task) or nameof(ValueTask)
        && space?.Split('.') is not (["System" or "Microsoft" or "Xunit" or "Serilog", ..] and not [_, "AspNetCore", "Identity", ..]);

    public static string NameOf(string type, string method) => $"{type.Split('`')[0]}.{method.Split('.')[^1]}";
}
