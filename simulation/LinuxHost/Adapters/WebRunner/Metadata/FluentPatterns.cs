using Microsoft.Extensions.DependencyInjection;
using SimGraph.Rules.Endpoints;
using static SimGraph.WebRunner.Metadata.Reflected;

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
            from component in ItemsOf(rule, "Components")
            select (Name: Read(rule, "PropertyName") as string, Pattern: Read(Read(component, "Validator"), "Expression") as string))
            .ToLookup(static rule => rule.Name, static rule => rule.Pattern, StringComparer.OrdinalIgnoreCase);
        input.Children.ForEach(member => member.Pattern ??= patterns[member.DeclaredName].OfType<string>().FirstOrDefault());
    }
}
