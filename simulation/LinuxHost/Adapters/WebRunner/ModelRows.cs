using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using SimGraph.Rules.Endpoints;

namespace SimGraph.WebRunner;

// Some rows come from an import, from another service, or from a route that no generated request reaches. A request inserts such a row
// from the model. So it is a step of an .http file like any other, and recordings and regression tests repeat it.
/// <summary>Answers <c>POST /_simgraph/rows/Product</c> by saving an entity that has the properties of the JSON body.</summary>
/// <param name="contexts">The types of <c>DbContext</c>.</param>
/// <param name="replaced">Receives a phrase for the report.</param>
internal sealed class ModelRows(Type[] contexts, Action<string> replaced) : IStartupFilter
{
    public static JsonSerializerOptions Json =>
        new() { TypeInfoResolver = new DefaultJsonTypeInfoResolver(), Converters = { new JsonStringEnumConverter() } };

    /// <summary>Lists the entity types that have a class, a key and rows of their own.</summary>
    public static IEnumerable<(object Context, object Entity, Type Type)> EntitiesOf(IEnumerable<Type> contexts, IServiceProvider scope) =>
        from context in contexts.Select(scope.GetRequiredService)
        from entity in Get<IEnumerable<object>>(context.GetType().GetProperty("Model")!.GetValue(context)!, "GetEntityTypes")
        let type = Get<Type>(entity, "ClrType")
        where !type.IsAbstract && !Get<bool>(entity, "HasSharedClrType") && !Get<bool>(entity, "IsOwned")
            && Get<object?>(entity, "FindPrimaryKey") is not null
        select (context, entity, type);

    public static string PathOf(Type entity) => RouteShape.ModelRows + entity.Name.Split('`')[0];

    /// <summary>Reads a property or calls a method of EF Core's metadata, whose version the application chooses.</summary>
    public static T Get<T>(object metadata, string name) => (T)metadata.GetType().GetInterfaces()
        .Select(type => type.GetMethod($"get_{name}", []) ?? type.GetMethod(name, [])).OfType<MethodInfo>().First().Invoke(metadata, null)!;

    /// <summary>Returns the converter of a property whose type only wraps a value, such as a typed key; otherwise null.</summary>
    public static object? WrapperOf(object property) =>
        Get<Type>(property, "ClrType") is var type && (Nullable.GetUnderlyingType(type) ?? type) is { IsEnum: false } plain
            && plain.Assembly != typeof(object).Assembly ? Get<object?>(property, "GetValueConverter") : null;

    public static Type TypeOf(object property) =>
        WrapperOf(property) is { } converter ? Read<Type>(converter, "ProviderClrType") : Get<Type>(property, "ClrType");

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app => next(app.Use(rest => http =>
        $"{http.Request.Path}".StartsWith(RouteShape.ModelRows, StringComparison.Ordinal) ? AnswerAsync(http) : rest(http)));

    // A derived class of EF Core may declare a property again with a narrower type.
    private static T Read<T>(object owner, string name) =>
        (T)owner.GetType().GetProperties().First(one => one.Name == name).GetValue(owner)!;

    private static object Call<TArgument>(object owner, string name, TArgument argument) => owner.GetType().GetMethods()
        .First(method => method is { IsGenericMethod: false } && method.Name == name
            && method.GetParameters().Select(static one => one.ParameterType).SequenceEqual([typeof(TArgument)]))
        .Invoke(owner, BindingFlags.DoNotWrapExceptions, null, [argument], null)!;

    private async Task AnswerAsync(HttpContext http)
    {
        try
        {
            using JsonDocument body = await JsonDocument.ParseAsync(http.Request.Body);
            await InsertAsync(http, body.RootElement);
            http.Response.StatusCode = StatusCodes.Status201Created;
        }
#pragma warning disable CA1031 // The entity, its context and the database may throw anything. The search learns from the message.
        catch (Exception exception)
#pragma warning restore CA1031
        {
            http.Response.StatusCode = StatusCodes.Status400BadRequest;
            await http.Response.WriteAsync(exception.GetBaseException().Message);
        }
    }

    private async Task InsertAsync(HttpContext http, JsonElement values)
    {
        (object context, object entity, Type type) =
            EntitiesOf(contexts, http.RequestServices).First(one => PathOf(one.Type) == http.Request.Path);

        // Without a constructor that needs no arguments, the one that EF Core uses gets default values.
        ConstructorInfo constructor = type.GetConstructors(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            .MinBy(static one => one.GetParameters().Length)!;
        object row = constructor.Invoke(new object?[constructor.GetParameters().Length]);
        object entry = Call(context, "Entry", row);
        JsonSerializerOptions json = Json;
        foreach (object property in Get<IEnumerable<object>>(entity, "GetProperties"))
        {
            if (Get<string>(property, "Name") is var name && values.TryGetProperty(name, out JsonElement given))
            {
                object? value = given.Deserialize(TypeOf(property), json);
                value = WrapperOf(property) is { } wrapper ? Read<Func<object?, object?>>(wrapper, "ConvertFromProvider")(value) : value;
                object cell = Call(entry, "Property", name);
                cell.GetType().GetProperty("CurrentValue")!.SetValue(cell, value);
            }
        }

        Call(context, "Add", row);
        await (Task)Call(context, "SaveChangesAsync", CancellationToken.None);
        replaced($"a row of {type.Name.Split('`')[0]}, which is created from the model");
    }
}
