using System.Reflection;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.Abstractions;
using Microsoft.AspNetCore.Mvc.Formatters;
using Microsoft.AspNetCore.Mvc.Infrastructure;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.Mvc.Rendering;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using SimGraph.Rules.Endpoints;
using SimGraph.TestRunner.Web;

namespace SimGraph.WebRunner.Metadata;

/// <summary>Reads the inputs of a controller's action or a page's handler from the metadata with which MVC binds them.</summary>
internal sealed class MvcBinding(IServiceProvider services, TypeReader types)
{
    private readonly IModelMetadataProvider _models = services.GetRequiredService<IModelMetadataProvider>();

    public void AddInputs(RouteShape shape, RouteNames.Handler handler)
    {
        var request = new ActionContext(new DefaultHttpContext { Request = { Method = shape.Method } }, new(), handler.Action!);
        IEnumerable<ParameterDescriptor> parameters = handler.PageHandler?.Parameters.Cast<ParameterDescriptor>()
            ?? handler.Action!.Parameters ?? [];
        List<(ParameterDescriptor Parameter, Declaration Declared)> bound =
        [
            .. from parameter in parameters.Concat(handler.Action!.BoundProperties ?? [])
               where parameter.BindingInfo?.RequestPredicate?.Invoke(request) != false
               let declared = Describe(parameter)
               where declared is not null
               select (parameter, declared),
        ];
        bool hasBody = bound.SelectMany(static one => MembersOf(one.Declared).Append(one.Declared))
            .Any(static one => one.Source == InputPlace.Body);
        bool acceptsForm = handler.ContentTypes is [] || handler.ContentTypes.Any(RouteShape.IsForm);
        bool hasForm = shape.Method is "POST" or "PUT" or "PATCH" && acceptsForm && !hasBody;
        var fields = new FieldReader(shape, types, body => new BodyReader(ContractsFor(body), types).Read(body), MembersOf);
        foreach ((ParameterDescriptor parameter, Declaration declared) in bound)
        {
            // MVC tries the keys without a prefix only if no key of the request begins with the name of the parameter.
            bool isKeyOfMember = bound.SelectMany(static one => MembersOf(one.Declared))
                .Any(member => member.Name.Equals(declared.Name, StringComparison.OrdinalIgnoreCase));
            bool isNamed = parameter is IPropertyInfoParameterDescriptor || parameter.BindingInfo?.BinderModelName is not null;
            fields.Add(declared, hasForm ? InputPlace.Form : InputPlace.Query, hasPrefix: isNamed || isKeyOfMember);

            // Only a custom binder can fill an object in which MVC finds nothing to set.
            if (shape.Inputs is [.., { Kind: InputKind.Object, Place: not InputPlace.Body }]
                && declared.Model is { IsComplexType: true, IsEnumerableType: false } && !MembersOf(declared).Any())
            {
                shape.CustomBound.AddRange(declared.RequiredMembers());
            }
        }
    }

    private static IEnumerable<Declaration> MembersOf(Declaration owner) =>
        from property in owner.Model is { IsComplexType: true, IsEnumerableType: false } model ? model.Properties.ToArray() : []
        let member = Reflected.MemberOf(owner.PlainType, property.Name!)
        let parameter = owner.Model!.BoundConstructor?.BoundConstructorParameters?.FirstOrDefault(one => one.Name == property.Name)
        where member is not null && (!property.IsReadOnly || parameter is not null || Declaration.IsFilledInPlace(member))
        where owner.Filter?.Invoke(property) != false && owner.Model!.PropertyFilterProvider?.PropertyFilter(property) != false
        let declared = Bound(Declaration.Of(member).Inside(owner), parameter ?? property, binding: null)
        where declared is not null && CanBeSent(declared.Item)
        select declared;

    // A view model also has members that only its view uses, such as the options of a list.
    private static bool CanBeSent(Declaration item) =>
        item.Type != typeof(SelectListItem) && (TypeReader.IsSimple(item.Type) || !item.Type.IsAbstract);

    /// <summary>Returns null unless its value comes from the request.</summary>
    private static Declaration? Bound(Declaration declared, ModelMetadata model, BindingInfo? binding)
    {
        BindingSource? source = binding?.BindingSource ?? model.BindingSource;
        if (!model.IsBindingAllowed || source is { IsFromRequest: false })
        {
            return null;
        }

        return declared with
        {
            Name = binding?.BinderModelName ?? model.BinderModelName ?? declared.Name,
            Attributes = [.. declared.Attributes.Union(model.ValidatorMetadata)],
            IsOptional = !model.IsBindingRequired && (declared.IsOptional || !model.IsRequired),
            Model = model,
            Filter = binding?.PropertyFilterProvider?.PropertyFilter,
            Source = source?.Id switch
            {
                nameof(BindingSource.Body) => InputPlace.Body,
                nameof(BindingSource.Path) => InputPlace.Path,
                nameof(BindingSource.Query) => InputPlace.Query,
                nameof(BindingSource.Header) => InputPlace.Header,
                nameof(BindingSource.Form) or nameof(BindingSource.FormFile) => InputPlace.Form,
                _ => null,
            },
        };
    }

    private Declaration? Describe(ParameterDescriptor parameter)
    {
        if (parameter is IPropertyInfoParameterDescriptor { PropertyInfo: var property })
        {
            ModelMetadata ofProperty = _models.GetMetadataForProperty(property.ReflectedType!, property.Name);
            return Bound(Declaration.Of(property), ofProperty, parameter.BindingInfo);
        }

        if (parameter is not IParameterInfoParameterDescriptor { ParameterInfo: ParameterInfo info })
        {
            return null;
        }

        ModelMetadata? model = (_models as ModelMetadataProvider)?.GetMetadataForParameter(info);
        return Bound(Declaration.Of(info), model ?? _models.GetMetadataForType(info.ParameterType), parameter.BindingInfo);
    }

    // An application may use Newtonsoft.Json only for JSON Patch.
    private IJsonContracts ContractsFor(Declaration body)
    {
        string type = BodyReader.IsPatch(body.Type) ? RouteShape.JsonPatch : RouteShape.Json;
        InputFormatter? formatter = services.GetRequiredService<IOptions<MvcOptions>>().Value.InputFormatters.OfType<InputFormatter>()
            .FirstOrDefault(one => one.SupportedMediaTypes.Contains(type));
        return Reflected.Read(formatter, "SerializerSettings") is { } settings
            ? new NewtonsoftContracts(settings)
            : new SystemTextContracts((formatter as SystemTextJsonInputFormatter)?.SerializerOptions
                ?? services.GetRequiredService<IOptions<JsonOptions>>().Value.JsonSerializerOptions);
    }
}
