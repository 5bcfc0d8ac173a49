using Microsoft.Extensions.DependencyInjection;
using SimGraph.Hosting.Requests.Endpoints;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Reads the regular expressions of FluentValidation. Its other rules explain themselves in their messages.</summary>
internal static class FluentPatterns
{
    public static void AddTo(RouteInput input, Type type, IServiceProvider services)
    {
        if (Type.GetType("FluentValidation.IValidator`1, FluentValidation") is not { } validator)
        {
            return;
        }

        using IServiceScope scope = services.CreateScope();
        ILookup<string, string> patterns = (
            from rule in scope.ServiceProvider.GetService(validator.MakeGenericType(type)) as IEnumerable<object> ?? []
            from component in Read(rule, "Components") as IEnumerable<object> ?? []
            select (Name: Read(rule, "PropertyName") as string, Pattern: Read(Read(component, "Validator"), "Expression") as string))
            .ToLookup(static rule => rule.Name, static rule => rule.Pattern, StringComparer.OrdinalIgnoreCase);
        input.Children.ForEach(member => member.Pattern ??= patterns[member.Name].OfType<string>().FirstOrDefault());
    }

    private static object? Read(object? owner, string name) =>
        owner?.GetType().GetProperties().FirstOrDefault(member => member.Name == name)?.GetValue(owner);
}
