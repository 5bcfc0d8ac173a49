namespace SimGraph.Soak.Scenarios;

/// <summary>The message for a feature that <c>install.cs --minimal</c> leaves out.</summary>
internal static class MinimalInstallation
{
    public static string Lacks(string feature) =>
        $"this minimal installation lacks {feature}; to install everything, run `dotnet run install.cs` in a clone of SimGraph";
}
