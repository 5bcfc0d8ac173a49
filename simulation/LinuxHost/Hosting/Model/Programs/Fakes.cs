namespace SimGraph.Hosting.Model.Programs;

/// <summary>Selects the methods of fakes and mocks that a report names.</summary>
internal static class Fakes
{
    /// <summary>Ends the name of a method that surrounds other work, as a lock does.</summary>
    public const char Surrounds = '*';

    /// <summary>Returns null for a lookup, and for the framework's types. Of those, only Identity's send anything.</summary>
    /// <param name="space">The namespace of the faked type.</param>
    /// <param name="type">The name of that type.</param>
    /// <param name="method">The name of the method.</param>
    /// <param name="result">The full name of its return type, with the type arguments.</param>
    /// <param name="parameters">The names of the types of its parameters.</param>
    public static string? NameOf(string? space, string type, string method, string result, string[] parameters)
    {
        if (space?.Split('.') is ["System" or "Microsoft" or "Xunit" or "Serilog", ..] and not [_, "AspNetCore", "Identity", ..])
        {
            return null;
        }

        string name = $"{type.Split('`')[0]}.{method.Split('.')[^1]}";
        if (result.Contains("Disposable", StringComparison.Ordinal)
            || parameters.Any(static one => one is "Action" or "Func`1" or "Func`2"))
        {
            return name + Surrounds;
        }

        bool isTask = result.StartsWith("System.Threading.Tasks.", StringComparison.Ordinal);
        bool returnsNothing = result == "System.Void" || (isTask && !result.Contains('`', StringComparison.Ordinal));
        return returnsNothing || (parameters is not [] && (isTask || result == "System.Boolean")) ? name : null;
    }
}
